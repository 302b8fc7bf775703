using System.Diagnostics;
using System.Text.Json.Nodes;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>Checks that the recordings are what the pinned contracts answer.</summary>
public sealed class RecordingTests
{
    public static TheoryData<string> Names =>
        [.. Directory.GetFiles(Recordings.Folder).Select(file => Path.GetFileNameWithoutExtension(file)).Order()];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_recording_was_made_with_the_versions_of_the_lock_file(string name)
    {
        var lockFile = JsonNode.Parse(File.ReadAllText(Path.Combine(Recordings.ScriptFolder, "package-lock.json")))!;
        string? GetLockedVersion(string package) =>
            (string?)lockFile["packages"]?[$"node_modules/{package}"]?["version"];

        var versions = Recordings.Read<Versions>(name);

        Assert.Equal(GetLockedVersion("@foundry-rs/anvil-linux-amd64"), versions.Anvil);
        Assert.NotEmpty(versions.Packages);
        Assert.All(versions.Packages, package => Assert.Equal(GetLockedVersion(package.Key), package.Value));
    }

    /// <summary>.ci/nightly installs the packages, and fails unless this test has passed.</summary>
    [SkippableFact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public async Task The_contracts_give_the_recorded_answers_again()
    {
        var isInstalled = Directory.Exists(Path.Combine(Recordings.ScriptFolder, "node_modules"));
        Skip.IfNot(isInstalled, "The contracts are not installed. Run tests/contracts/install.sh.");
        var folder = Directory.CreateTempSubdirectory("scenariogrid-recorded-");
        try
        {
            await RecordAsync(folder.FullName);

            Assert.Equal(ListFiles(Recordings.Folder), ListFiles(folder.FullName));
            foreach (var file in ListFiles(Recordings.Folder))
            {
                var expected = await File.ReadAllLinesAsync(Path.Combine(Recordings.Folder, file));
                var actual = await File.ReadAllLinesAsync(Path.Combine(folder.FullName, file));
                Assert.All(expected.Zip(actual), line => Assert.Equal(line.First, line.Second));
                Assert.Equal(expected.Length, actual.Length);
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string[] ListFiles(string folder) =>
        [.. Directory.GetFiles(folder).Select(file => Path.GetFileName(file)).Order()];

    private static async Task RecordAsync(string folder)
    {
        var start = new ProcessStartInfo("node", ["record.mjs", folder])
        {
            WorkingDirectory = Recordings.ScriptFolder,
            RedirectStandardError = true,
        };
        using var recorder = Process.Start(start)!;
        var errors = await recorder.StandardError.ReadToEndAsync();
        await recorder.WaitForExitAsync();
        Assert.True(recorder.ExitCode == 0, errors);
    }

    private sealed record Versions(string Anvil, Dictionary<string, string> Packages);
}
