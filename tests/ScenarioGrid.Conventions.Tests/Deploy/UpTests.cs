using System.Diagnostics;
using System.Runtime.Versioning;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Runs deploy/up.sh against stubs of Docker and the CLI.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class UpTests : IDisposable
{
    private const UnixFileMode ReadableByAll = UnixFileMode.UserRead | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("up");

    public UpTests()
    {
        _folder.CreateSubdirectory("deploy");
        _folder.CreateSubdirectory("bin");
        File.Copy(Path.Combine(Repository.Root, "deploy/up.sh"), PathTo("deploy/up.sh"));
        WriteStub("scenariogrid", """
            [ "$1" = token ] && echo secret-token && echo "operator operator HASH 2027-01-01" >&2
            exit 0
            """);
        WriteStub("bin/docker", """
            [ "$2" = port ] && echo "127.0.0.1:${3#silo-}"
            exit 0
            """);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void The_script_creates_the_secrets_and_prints_the_cluster_URLs()
    {
        var output = RunScript();
        Assert.Matches("^[0-9a-f]{64}\n$", File.ReadAllText(PathTo("deploy/secrets/redis-password")));
        Assert.Equal("secret-token\n", File.ReadAllText(PathTo("deploy/secrets/operator.token")));
        Assert.Equal("operator operator HASH 2027-01-01\n", File.ReadAllText(PathTo("deploy/secrets/tokens/tokens")));
        Assert.Contains("SCENARIOGRID_CLUSTER=http://127.0.0.1:1,http://127.0.0.1:2,http://127.0.0.1:3\n", output);
        Assert.DoesNotContain("secret-token", output);
    }

    [Fact]
    public void Containers_can_read_the_secrets_but_other_local_users_cannot()
    {
        RunScript();
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            File.GetUnixFileMode(PathTo("deploy/secrets")));
        Assert.Equal(ReadableByAll, File.GetUnixFileMode(PathTo("deploy/secrets/redis-password")));
        Assert.Equal(
            ReadableByAll | UnixFileMode.UserWrite, File.GetUnixFileMode(PathTo("deploy/secrets/tokens/tokens")));
    }

    [Fact]
    public void Existing_secrets_are_kept()
    {
        RunScript();
        var password = File.ReadAllText(PathTo("deploy/secrets/redis-password"));
        File.AppendAllText(PathTo("deploy/secrets/tokens/tokens"), "ada submitter HASH 2027-01-01\n");
        RunScript();
        Assert.Equal(password, File.ReadAllText(PathTo("deploy/secrets/redis-password")));
        Assert.Contains("ada", File.ReadAllText(PathTo("deploy/secrets/tokens/tokens")));
    }

    private string RunScript()
    {
        var start = new ProcessStartInfo("bash", [PathTo("deploy/up.sh")])
        {
            RedirectStandardOutput = true,
            Environment = { ["PATH"] = $"{PathTo("bin")}:{Environment.GetEnvironmentVariable("PATH")}" },
        };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
        return output;
    }

    private string PathTo(string name) => Path.Combine(_folder.FullName, name);

    private void WriteStub(string name, string text)
    {
        File.WriteAllText(PathTo(name), $"#!/bin/sh\n{text}\n");
        File.SetUnixFileMode(PathTo(name), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }
}
