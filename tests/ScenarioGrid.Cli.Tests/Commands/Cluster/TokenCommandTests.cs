using System.Runtime.Versioning;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>Creating tokens, and sending them from a file that only its owner can read.</summary>
[Collection(SmallRun.Collection)]
[UnsupportedOSPlatform("windows")]
[Trait("Length", "Long")]
public class TokenCommandTests
{
    [SkippableFact]
    public async Task A_new_token_grants_only_the_permissions_of_its_role()
    {
        using var folder = new TempFolder();
        await using var cluster = await StartWithTokenAsync(folder);
        (await List(cluster, folder["viewer"])).Expect(ExitCode.Ok);
        var ended = (await With(new() { ["SCENARIOGRID_TOKEN_FILE"] = folder["viewer"] },
            "submit", SmallRun.File, "--no-wait", "-c", cluster.Address)).Expect(ExitCode.NotAllowed);
        Assert.StartsWith("FORBIDDEN: ", ended.ErrorLines[^1], StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task A_missing_or_wrong_token_is_rejected()
    {
        using var folder = new TempFolder();
        await using var cluster = await StartWithTokenAsync(folder);
        (await With([], "list", "-c", cluster.Address)).Expect(ExitCode.NotAllowed);
        (await With(new() { ["SCENARIOGRID_TOKEN"] = "sg_wrong" }, "list", "-c", cluster.Address))
            .Expect(ExitCode.NotAllowed);
    }

    [SkippableFact]
    public async Task A_token_file_that_others_can_read_is_rejected()
    {
        using var folder = new TempFolder();
        await using var cluster = await StartWithTokenAsync(folder);
        File.SetUnixFileMode(folder["viewer"], UnixFileMode.UserRead | UnixFileMode.GroupRead);
        var ended = (await List(cluster, folder["viewer"])).Expect(ExitCode.Usage);
        Assert.Contains("chmod 600", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        Assert.Empty(cluster.Service.Calls);
    }

    [SkippableFact]
    public async Task A_file_that_receives_a_new_token_is_readable_only_by_its_owner()
    {
        using var folder = new TempFolder();
        using var created = CliProcess.StartShell(
            $"umask 022; $SG token new --name ada --role viewer > {folder["ada"]} 2> {folder["line"]}");
        (await created.WaitForExitAsync()).Expect(ExitCode.Ok);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(folder["ada"]));
    }

    [Theory]
    [InlineData("--name", "a b", "--role", "viewer")]
    [InlineData("--name", "ada", "--role", "king")]
    [InlineData("--name", "ada", "--role", "viewer", "--expires", "2001-01-01")]
    [InlineData("--name", "ada", "--role", "viewer", "--expires", "9999d")]
    [InlineData("--name", "ada", "--role", "viewer", "--expires", "soon")]
    public async Task An_invalid_name_role_or_expiry_is_rejected(params string[] options) =>
        Assert.Empty((await ConsoleRun.RunAsync(["token", "new", .. options])).Expect(ExitCode.Usage).Out);

    private static async Task<FakeCluster> StartWithTokenAsync(TempFolder folder)
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix file modes");
        var created =
            (await ConsoleRun.RunAsync("token", "new", "--name", "ada", "--role", "viewer", "--expires", "2d"))
            .Expect(ExitCode.Ok);
        var token = Assert.Single(created.OutLines);
        Assert.DoesNotContain(token, created.Error, StringComparison.Ordinal);
        await File.WriteAllTextAsync(folder["viewer"], token + "\n");
        File.SetUnixFileMode(folder["viewer"], UnixFileMode.UserRead | UnixFileMode.UserWrite);
        await File.WriteAllTextAsync(folder["tokens"], created.Error);
        File.SetUnixFileMode(folder["tokens"], UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return await FakeCluster.StartAsync(tokensFile: folder["tokens"]);
    }

    private static Task<CliResult> List(FakeCluster cluster, string token) =>
        With(new() { ["SCENARIOGRID_TOKEN_FILE"] = token }, "list", "-c", cluster.Address);

    private static async Task<CliResult> With(Dictionary<string, string> environment, params string[] args)
    {
        using var child = CliProcess.StartWith(environment, args);
        return await child.WaitForExitAsync();
    }
}
