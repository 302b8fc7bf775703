using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests;

[Trait("Length", "Long")]
public sealed class UserCacheTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private string Lists => _folder["cache/scenariogrid/startup"];

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    public async Task Concurrent_commands_leave_one_private_list_and_survive_a_damaged_one()
    {
        Skip.If(OperatingSystem.IsWindows() || Environment.ProcessorCount == 1, "needs Unix and an idle core");
        var expected = await RunAsync("cache", "version");
        var list = Path.Combine(Lists, "version");
        var bytes = await File.ReadAllBytesAsync(list);
        await File.WriteAllBytesAsync(list, bytes[..(bytes.Length / 2)]);

        var outputs = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => RunAsync("cache", "version")));

        Assert.All(outputs, output => Assert.Equal(expected.Out, output.Expect(ExitCode.Ok).Out));
        (await RunAsync("cache", "versoin")).Expect(ExitCode.Usage);
        Assert.Equal([list], Directory.GetFiles(Lists));
        if (!OperatingSystem.IsWindows())
        {
            const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
            Assert.Equal(Owner, File.GetUnixFileMode(Lists));
        }
    }

    [Fact]
    public async Task A_command_works_without_a_cache()
    {
        await File.WriteAllTextAsync(_folder["file"], "");

        var result = await RunAsync("file", "version");

        Assert.Empty(result.Expect(ExitCode.Ok).ErrorLines);
    }

    private async Task<CliResult> RunAsync(string cache, string command)
    {
        using var process = CliProcess.StartWith(new() { ["XDG_CACHE_HOME"] = _folder[cache] }, command);
        return await process.WaitForExitAsync();
    }
}
