namespace ScenarioGrid.Cli.Tests;

/// <summary>The <c>scenariogrid</c> script, in a small checkout and with a fake <c>dotnet</c>.</summary>
public sealed class LauncherTests : IDisposable
{
    private const string FakeDotnet = """
        #!/bin/sh
        echo "$1 pgo=${DOTNET_TieredPGO:-default}" >&2
        [ ! -e broken ] && touch src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll
        """;

    private static readonly string[] BuildAndRun = ["build pgo=0", "exec pgo=default"];

    private readonly TempFolder _root = new();

    public LauncherTests()
    {
        File.Copy(Repository.Path("scenariogrid"), _root["scenariogrid"]);
        File.WriteAllText(_root["dotnet"], FakeDotnet);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(_root["dotnet"], UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        Write("src/A/A.cs");
        Write("examples/topic/a.yaml");
    }

    public void Dispose() => _root.Dispose();

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("src/A/A.cs")]
    [InlineData("src/A/Page.razor")]
    [InlineData("src/A/wwwroot/site.css")]
    [InlineData("src/A/A.csproj")]
    [InlineData("Directory.Packages.props")]
    [InlineData("examples/topic/a.yaml")]
    public async Task A_changed_or_deleted_input_causes_a_build(string file)
    {
        Write(file);
        Assert.Equal(BuildAndRun, await LaunchAsync());

        File.SetLastWriteTimeUtc(_root[file], DateTime.UtcNow.AddHours(1));
        Assert.Equal(BuildAndRun, await LaunchAsync());

        File.Delete(_root[file]);
        Assert.Equal(BuildAndRun, await LaunchAsync());
    }

    [SkippableFact]
    public async Task Build_outputs_do_not_cause_a_build()
    {
        await LaunchAsync();
        Write("src/A/obj/Generated.cs");

        Assert.Equal(["exec pgo=default"], await LaunchAsync());
    }

    [SkippableFact]
    public async Task A_failed_build_does_not_run_the_old_program_and_is_repeated()
    {
        await LaunchAsync();
        Write("src/A/B.cs");
        Write("broken");

        Assert.Equal(["build pgo=0"], await LaunchAsync());
        Assert.Equal(["build pgo=0"], await LaunchAsync());
    }

    private void Write(string file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_root[file])!);
        File.WriteAllText(_root[file], "");
    }

    /// <summary>Runs the script and returns its calls of <c>dotnet</c>.</summary>
    private async Task<string[]> LaunchAsync()
    {
        using var child = CliProcess.StartShell(
            $"cd {_root.Path}; unset DOTNET_TieredPGO; PATH=$PWD:$PATH bash ./scenariogrid");
        return [.. (await child.WaitForExitAsync()).ErrorLines.Where(
            line => line.Contains("pgo=", StringComparison.Ordinal))];
    }
}
