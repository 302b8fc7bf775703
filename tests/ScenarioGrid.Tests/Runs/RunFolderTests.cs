using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Tests.Runs;

public sealed class RunFolderTests : IDisposable
{
    private const int BlockPaths = 64;

    /// <summary>A campaign with two shards: one of 256 cells and one of 44.</summary>
    private static readonly Campaign SmallCampaign = CreateCampaign(cells: 300);

    private readonly string _root = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task A_folder_with_a_newer_schema_is_rejected()
    {
        using var folder = RunFolder.Create(_root, "run", SmallCampaign, BlockPaths, DateTime.UnixEpoch);
        var manifest = folder.Manifest with { Schema = RunManifest.CurrentSchema + 1 };
        await File.WriteAllBytesAsync(Path.Combine(folder.FullPath, "manifest.json"), manifest.ToBytes());

        var error = await Assert.ThrowsAsync<RunFolderException>(
            () => RunFolder.OpenAsync(folder.FullPath, BuiltInComponents.Catalog));

        Assert.Contains("newer", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_that_were_stored_under_other_measure_names_are_rejected()
    {
        using var folder = RunFolder.Create(_root, "run", SmallCampaign, BlockPaths, DateTime.UnixEpoch);
        folder.Add([.. Enumerable.Range(0, RunFolder.CellsPerShard).Select(c => Succeeded(c))]);
        var reordered = SmallCampaign with { Measures = [.. SmallCampaign.Measures.Reverse()] };
        var part = Path.Combine(folder.FullPath, "cells", "part-0.parquet");

        await Assert.ThrowsAsync<InvalidDataException>(
            () => new ResultTable(RunColumns.From(reordered)).ReadAsync(File.ReadAllBytes(part), folder.Count));
    }

    [Fact]
    public void Only_one_of_several_concurrent_runs_gets_the_same_name()
    {
        var folders = Enumerable.Range(0, 16).AsParallel().WithDegreeOfParallelism(8).Select(_ =>
        {
            try
            {
                return RunFolder.Create(_root, "one", SmallCampaign, BlockPaths, DateTime.UnixEpoch);
            }
            catch (RunFolderException)
            {
                return null;
            }
        }).ToList();
        var folder = Assert.Single(folders, f => f is not null)!;
        Assert.True(RunFolder.IsLocked(folder.FullPath));
        folder.Dispose();
        Assert.Equal([Path.Combine(_root, "one")], Directory.GetFileSystemEntries(_root));
    }

    [SkippableFact]
    public void The_target_of_a_symbolic_link_is_never_written()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix symbolic links");
        var outside = Path.Combine(_root, "outside");
        var file = Path.Combine(_root, "report.html");
        File.WriteAllText(outside, "mine");
        File.CreateSymbolicLink(file + ".partial", outside);
        AtomicFile.Write(file, stream => stream.WriteByte((byte)'A'));
        Assert.Equal(("mine", "A"), (File.ReadAllText(outside), File.ReadAllText(file)));
        File.CreateSymbolicLink(Path.Combine(_root, "shard-0.journal"), outside);
        Assert.Contains("is a link to", Assert.Throws<IOException>(
            () => new Journal(Path.Combine(_root, "shard-0.journal"))).Message, StringComparison.Ordinal);
        Assert.Equal("mine", File.ReadAllText(outside));
    }

    [Fact]
    public void Concurrent_runs_without_a_name_get_distinct_numbers()
    {
        var folders = Enumerable.Range(0, 16).AsParallel().WithDegreeOfParallelism(8)
            .Select(_ => RunFolder.Create(_root, null, SmallCampaign, BlockPaths, DateTime.UnixEpoch)).ToList();
        Assert.Equal(Enumerable.Range(1, 16).Select(n => $"many-{n:00}"),
            folders.Select(f => f.Id).Order(StringComparer.Ordinal));
        Assert.All(folders, f => Assert.Equal(f.Id, RunManifest.Read(Path.Combine(f.FullPath, "manifest.json")).Run));
        folders.ForEach(f => f.Dispose());
    }

    [Fact]
    public async Task A_later_result_replaces_the_earlier_one_in_memory_and_on_disk()
    {
        using (var folder = RunFolder.Create(_root, "run", SmallCampaign, BlockPaths, DateTime.UnixEpoch))
        {
            folder.Add([.. Enumerable.Range(0, 300).Select(c => Failed(c))]);
            Assert.False(folder.IsSettled(0));
            folder.Add([.. Enumerable.Range(0, 299).Select(c => Succeeded(c))]);
            Assert.Equal((300L, true, false), (folder.Count, folder.IsSettled(0), folder.IsSettled(1)));
            folder.End("interrupted", seconds: 1);
        }

        using var reopened = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal(299, reopened.Digest.Decision.Results.Count(r => r.Error is null));
        Assert.Equal(299, Assert.Single(reopened.Digest.Decision.Results, r => r.Error is not null).Cell);
    }

    [Fact]
    public async Task A_replaced_result_in_an_incomplete_shard_survives_reopening()
    {
        using (var folder = RunFolder.Create(_root, "run", SmallCampaign, BlockPaths, DateTime.UnixEpoch))
        {
            folder.Add([Failed(3), Succeeded(4)]);
            folder.Add([Succeeded(3)]);
        }

        using var reopened = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal([3L, 4L], reopened.Digest.Decision.Results.Select(r => r.Cell));
        Assert.All(reopened.Digest.Decision.Results, r => Assert.Null(r.Error));
    }

    [Fact]
    public async Task A_damaged_journal_record_is_skipped_without_losing_the_others()
    {
        using (var folder = RunFolder.Create(_root, "run", SmallCampaign, BlockPaths, DateTime.UnixEpoch))
        {
            folder.Add([.. Enumerable.Range(0, 5).Select(c => Succeeded(c))]);
        }

        var journal = Path.Combine(_root, "run", "journal", "shard-0.journal");
        var bytes = await File.ReadAllBytesAsync(journal);

        // The middle of the file lies in the record of cell 2.
        bytes[(int)(bytes.Length * 0.5)] ^= 1;
        await File.WriteAllBytesAsync(journal, bytes);
        using var reopened = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal([0L, 1L, 3L, 4L], reopened.Digest.Decision.Results.Select(r => r.Cell));
        reopened.Resume(DateTime.UnixEpoch);
        reopened.Add([Succeeded(2)]);
        using var last = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal(5, last.Count);
    }

    [Fact]
    public async Task A_damaged_file_of_a_large_run_is_reported_on_reading_and_discarded_on_repair()
    {
        var path = Path.Combine(_root, "large");
        var large = CreateCampaign(SweepDecision.GetCapacity(SmallCampaign) + 1);
        using (var folder = RunFolder.Create(_root, "large", large, BlockPaths, DateTime.UnixEpoch))
        {
            folder.Add([.. Enumerable.Range(0, 512).Select(c => Succeeded(c))]);
        }

        var part = Path.Combine(path, "cells", "part-1.parquet");
        var bytes = await File.ReadAllBytesAsync(part);
        bytes[bytes.Length / 3] ^= 1;
        await File.WriteAllBytesAsync(part, bytes);
        using var damaged = await RunFolder.OpenAsync(path, BuiltInComponents.Catalog);
        Assert.Throws<RunFolderException>(() => damaged.Read().Count());
        using var repaired = await RunFolder.OpenAsync(path, BuiltInComponents.Catalog, repair: true);
        Assert.Equal(256, repaired.Count);
        repaired.Resume(DateTime.UnixEpoch);
        Assert.Equal(256, repaired.Read().Count());
    }

    [Fact]
    public void Adding_identical_results_does_not_rewrite_the_file()
    {
        using var folder = RunFolder.Create(_root, "run", SmallCampaign, BlockPaths, DateTime.UnixEpoch);
        folder.Add([.. Enumerable.Range(256, 44).Select(c => Succeeded(c))]);
        var part = Path.Combine(folder.FullPath, "cells", "part-1.parquet");
        var before = File.GetLastWriteTimeUtc(part);
        folder.Add([.. Enumerable.Range(256, 44).Select(c => Succeeded(c))]);
        Assert.Equal((44L, before), (folder.Count, File.GetLastWriteTimeUtc(part)));
    }

    [Fact]
    public async Task A_large_run_reads_its_results_from_disk()
    {
        var large = CreateCampaign(SweepDecision.GetCapacity(SmallCampaign) + 1);
        using (var folder = RunFolder.Create(_root, "large", large, BlockPaths, DateTime.UnixEpoch))
        {
            Assert.False(folder.Digest.Decision.KeepsAllCells);
            folder.Add([.. Enumerable.Range(0, 256).Select(c => c == 7 ? Failed(7) : Succeeded(c))]);
            folder.Add([Succeeded(300), Succeeded(512)]);
            folder.Add([Succeeded(7)]);
        }

        using var reopened = await RunFolder.OpenAsync(Path.Combine(_root, "large"), BuiltInComponents.Catalog);
        Assert.Equal(258, reopened.Count);
        Assert.Equal(
            [.. Enumerable.Range(0, 256).Select(c => (long)c), 300L, 512L], reopened.Read().Select(r => r.Cell));
        Assert.All(reopened.Read(), r => Assert.Equal(Succeeded(r.Cell).ToBytes(), r.ToBytes()));
        Assert.True(reopened.IsSettled(0));
    }

    private static CellResult Failed(long cell) => new(cell, [], "NOT_FINITE: simulated failure");

    private static CellResult Succeeded(long cell)
    {
        var estimates = new Estimate[SmallCampaign.Measures.Count * SmallCampaign.Statistics.Count];
        Array.Fill(estimates, new Estimate(Value: cell, Low: cell - 1, High: cell + 1, StandardError: 0.25, Paths: 8));
        return new CellResult(cell, estimates, null);
    }

    private static Campaign CreateCampaign(long cells) => TestCampaigns.Parse(FormattableString.Invariant($$"""
            version: 1
            campaign: many
            seed: 1
            paths: 8
            scenario:
              horizon: 1m
              tick: 1m
              instances:
                eth: {kind: merton-jump-market, spot: 2000 USD}
                pool: {kind: constant-product-venue, market: eth}
            sweep:
              sample: {design: latin-hypercube, points: {{cells}}}
              pool.fee: {from: 1 bps, to: 100 bps, steps: 10}
            objectives:
              price: maximise eth.price.mean

            """));
}
