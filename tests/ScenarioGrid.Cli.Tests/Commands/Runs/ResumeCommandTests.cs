using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Collection(SmallRun.Collection)]
public class ResumeCommandTests(SmallRun run)
{
    [Fact]
    public async Task Resuming_a_finished_run_computes_nothing()
    {
        using var copy = Copy();
        var before = HashFiles(copy["done"]);
        var ended = (await ConsoleRun.RunAsync("resume", "done", "--runs", copy.Path)).Expect(ExitCode.Ok);
        Assert.Contains("0 configurations in", ended.Error, StringComparison.Ordinal);
        Assert.Equal(before, HashFiles(copy["done"]));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Adding_paths_gives_the_same_files_as_a_new_run_with_that_many_paths()
    {
        using var copy = Copy();
        // Missing and damaged path files are recomputed.
        File.Delete(Path.Combine(copy["done"], "paths", "part-3.parquet"));
        Flip(Path.Combine(copy["done"], "paths", "part-5.parquet"), 0.5);
        (await ConsoleRun.RunAsync("export", "done", "--runs", copy.Path)).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync("resume", "done", "--paths", "100", "--runs", copy.Path)).Expect(ExitCode.Ok);
        (await ConsoleRun.RunAsync("run", SmallRun.File, "--paths", "100", "--runs", copy["new"])).Expect(ExitCode.Ok);
        Assert.Equal(HashFiles(Path.Combine(copy["new"], "small-01")), HashFiles(copy["small-01"]));

        var line = Assert.Single((await ConsoleRun.RunAsync("resume", "done", "--paths", "64", "--runs", copy.Path))
            .Expect(ExitCode.Usage).ErrorLines);
        Assert.Equal("--paths 64: done has 64 already; specify more", line);
    }

    [Fact]
    public async Task A_run_that_another_process_has_locked_is_not_resumed()
    {
        using var copy = Copy();
        using var held = await RunFolder.OpenAsync(copy["done"], BuiltInComponents.Catalog);
        held.Resume(DateTime.UnixEpoch);
        var ended = (await ConsoleRun.RunAsync("resume", "done", "--runs", copy.Path)).Expect(ExitCode.NotFound);
        Assert.Equal("done is being computed by another process right now", Assert.Single(ended.ErrorLines));
    }

    [Theory]
    [InlineData("manifest.json", "the manifest is truncated or damaged")]
    [InlineData("campaign.yaml", "was changed after the run started")]
    [InlineData("cells/part-0.parquet", "is truncated or damaged")]
    public async Task A_truncated_file_is_named_in_the_error(string file, string message)
    {
        using var copy = Copy();
        var path = copy[$"done/{file}"];
        using (var stream = new FileStream(path, FileMode.Open))
        {
            stream.SetLength(stream.Length / 2);
        }

        var line = Assert.Single(
            (await ConsoleRun.RunAsync("verify", "done", "--runs", copy.Path)).Expect(ExitCode.NotFound).ErrorLines,
            text => !text.StartsWith("warning", StringComparison.Ordinal));
        Assert.Contains(path, line, StringComparison.Ordinal);
        Assert.Contains(message, line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_oversized_campaign_file_is_rejected()
    {
        using var copy = Copy();
        await File.AppendAllTextAsync(Path.Combine(copy["done"], "campaign.yaml"), new string(' ', 4 << 20));
        var ended = (await ConsoleRun.RunAsync("verify", "done", "--runs", copy.Path)).Expect(ExitCode.NotFound);
        Assert.Contains("is larger than", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("reason", "\"error\"")]
    [InlineData("disputedCells", "2")]
    public async Task Export_notes_a_finished_run_that_is_incomplete_or_disputed(string key, string value)
    {
        using var copy = Copy();
        var path = Path.Combine(copy["done"], "manifest.json");
        var manifest = JsonNode.Parse(await File.ReadAllTextAsync(path))!;
        manifest[key] = JsonNode.Parse(value);
        await File.WriteAllTextAsync(path, manifest.ToJsonString());

        Assert.Empty((await ConsoleRun.RunAsync("export", "done", "--runs", run.Root)).Expect(ExitCode.Ok).ErrorLines);
        var ended = await ConsoleRun.RunAsync("export", "done", "--runs", copy.Path);
        Assert.Single(ended.Expect(ExitCode.Ok).ErrorLines);
    }

    [Fact]
    public async Task A_deleted_segment_is_recomputed_identically()
    {
        using var copy = Copy();
        var before = HashFiles(copy["done"]);
        File.Delete(Path.Combine(copy["done"], "cells", "part-0.parquet"));
        (await ConsoleRun.RunAsync("resume", "done", "--runs", copy.Path)).Expect(ExitCode.Ok);
        Assert.Equal(before, HashFiles(copy["done"]));
    }

    [Theory]
    [InlineData("show", "-o", "jsonl")]
    [InlineData("compare", "done:1")]
    [InlineData("export", "--format", "jsonl")]
    [InlineData("verify")]
    [InlineData("trace", "--cell", "0")]
    public async Task A_result_with_one_bit_flipped_is_never_shown(string command, params string[] rest)
    {
        using var copy = Copy();
        Flip(Path.Combine(copy["done"], "cells", "part-0.parquet"), 0.4);
        var ended = (await ConsoleRun.RunAsync([command, "done", .. rest, "--runs", copy.Path])).Expect(
            ExitCode.NotFound);
        Assert.Equal("", ended.Out);
        Assert.EndsWith($"compute it again with: {ShellCommand.Format(["resume", copy["done"]])}",
            Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_series_with_one_bit_flipped_is_written_again()
    {
        using var copy = Copy();
        var series = Path.Combine(copy["done"], "series", "part-0.parquet");
        var before = await File.ReadAllBytesAsync(series);
        Flip(series, 0.4);
        (await ConsoleRun.RunAsync("resume", "done", "--runs", copy.Path)).Expect(ExitCode.Ok);
        Assert.Equal(before, await File.ReadAllBytesAsync(series));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(0.1)]
    [InlineData(0.5)]
    [InlineData(0.7)]
    [InlineData(0.99)]
    public async Task Damaged_cells_are_recomputed_identically(double where)
    {
        using var copy = Copy();
        var before = HashFiles(copy["done"]);
        Flip(Path.Combine(copy["done"], "cells", "part-0.parquet"), where);
        (await ConsoleRun.RunAsync("resume", "done", "--runs", copy.Path)).Expect(ExitCode.Ok);
        Assert.Equal(before, HashFiles(copy["done"]));
    }

    [Fact]
    public async Task Results_that_do_not_match_the_manifest_hash_are_recomputed()
    {
        using var copy = Copy();
        var before = HashFiles(copy["done"]);
        var manifest = Path.Combine(copy["done"], "manifest.json");
        var hash = RunManifest.Read(manifest).ResultHash!;
        await File.WriteAllTextAsync(manifest, (await File.ReadAllTextAsync(manifest))
            .Replace(hash, new string('0', hash.Length), StringComparison.Ordinal));
        Assert.Contains("its results have the hash", Assert.Single(
            (await ConsoleRun.RunAsync("export", "done", "--runs", copy.Path)).Expect(ExitCode.NotFound).ErrorLines),
            StringComparison.Ordinal);
        Assert.Contains("12 configurations in", (await ConsoleRun.RunAsync("resume", "done", "--runs", copy.Path))
            .Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
        Assert.Equal((hash, before), (RunManifest.Read(manifest).ResultHash, HashFiles(copy["done"])));
    }

    /// <summary>Flips one bit at the given fraction of a file's length.</summary>
    private static void Flip(string path, double where)
    {
        var bytes = File.ReadAllBytes(path);
        bytes[(int)(where * bytes.Length)] ^= 4;
        File.WriteAllBytes(path, bytes);
    }

    [Theory]
    [InlineData("\"schema\": 4", "\"schema\": 5", ExitCode.NotFound, "schema 5 is newer than this version reads (4)")]
    [InlineData("\"engine\": \"", "\"engine\": \"9.", ExitCode.Usage, "OTHER_VERSION")]
    public async Task A_run_of_a_newer_version_is_rejected(string from, string to, int exit, string message)
    {
        using var copy = Copy();
        var path = Path.Combine(copy["done"], "manifest.json");
        await File.WriteAllTextAsync(
            path, (await File.ReadAllTextAsync(path)).Replace(from, to, StringComparison.Ordinal));
        var line = Assert.Single(
            (await ConsoleRun.RunAsync("resume", "done", "--runs", copy.Path)).Expect(exit).ErrorLines);
        Assert.Contains(message, line, StringComparison.Ordinal);
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_full_disk_leaves_no_partial_file_and_the_run_can_be_resumed()
    {
        using var folder = new TempFolder();
        // A file size limit simulates a full disk. The runtime's write-xor-execute protection is turned off, because it
        // maps a file for the code pages that would exceed the limit.
        using var child = CliProcess.StartShell("trap '' XFSZ; ulimit -f 100; export DOTNET_EnableWriteXorExecute=0; "
            + $"exec $SG run {SmallRun.File} --runs {folder.Path} --id full");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.CannotWrite);

        Assert.Matches("then: scenariogrid resume .+full", ended.ErrorLines[^1]);
        Assert.False(File.Exists(Path.Combine(folder["full"], "report.html")));
        Assert.Empty(Directory.GetFiles(folder["full"], "*.partial", SearchOption.AllDirectories));
        using (JsonDocument.Parse(await File.ReadAllBytesAsync(Path.Combine(folder["full"], "manifest.json"))))
        {
            (await ConsoleRun.RunAsync("resume", "full", "--runs", folder.Path)).Expect(ExitCode.Ok);
        }

        Assert.Equal(RunManifest.Read(Path.Combine(run.Run, "manifest.json")).ResultHash,
            RunManifest.Read(Path.Combine(folder["full"], "manifest.json")).ResultHash);
    }

    /// <summary>Returns the names and hashes of the files that must not depend on interruptions.</summary>
    internal static string HashFiles(string folder)
    {
        var text = new StringBuilder();
        foreach (var file in Directory.GetFiles(Path.Combine(folder, "cells")).Order(StringComparer.Ordinal)
            .Append(Path.Combine(folder, "checks.json")).Append(Path.Combine(folder, "report.html")))
        {
            var hash = Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file)));
            text.AppendLine($"{Path.GetFileName(file)} {hash}");
        }

        return text.ToString();
    }

    private TempFolder Copy()
    {
        var copy = new TempFolder();
        foreach (var file in Directory.GetFiles(run.Run, "*", SearchOption.AllDirectories))
        {
            var to = Path.Combine(copy["done"], Path.GetRelativePath(run.Run, file));
            Directory.CreateDirectory(Path.GetDirectoryName(to)!);
            File.Copy(file, to);
        }

        return copy;
    }
}
