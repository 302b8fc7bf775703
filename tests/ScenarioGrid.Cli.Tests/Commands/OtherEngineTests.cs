using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>A stored campaign omits its defaults, so another engine can read it differently.</summary>
public sealed class OtherEngineTests : IDisposable
{
    private const string OtherVersion = "0.0.1+00000000";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("show")]
    [InlineData("report")]
    [InlineData("trace --cell 0")]
    public async Task A_run_of_another_engine_is_read_with_a_warning(string command)
    {
        var campaign = Repository.Path("tests", "cases", "worked", "lending", "jump-without-duration.yaml");
        (await ConsoleRun.RunAsync("run", campaign, "--id", "old", "--runs", _folder.Path)).Expect(ExitCode.Ok);
        string[] arguments = [.. command.Split(' '), _folder["old"]];
        Assert.DoesNotContain("version", (await ConsoleRun.RunAsync(arguments)).Error, StringComparison.Ordinal);
        var manifest = await File.ReadAllTextAsync(_folder["old/manifest.json"]);
        await File.WriteAllTextAsync(
            _folder["old/manifest.json"], Regex.Replace(manifest, "(?<=\"engine\": ?\")[^\"]+", OtherVersion));

        var result = (await ConsoleRun.RunAsync(arguments)).Expect(ExitCode.Ok);

        Assert.Contains(OtherVersion, result.Error, StringComparison.Ordinal);
    }
}
