using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Tests.Storage;

public sealed class RunFolderTests : IDisposable
{
    private static readonly Campaign s_campaign = Read(300);

    private readonly string _root = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void Of_many_that_want_the_same_name_one_gets_it()
    {
        var made = Enumerable.Range(0, 16).AsParallel().WithDegreeOfParallelism(8).Select(_ =>
        {
            try
            {
                return RunFolder.Create(_root, "one", s_campaign, 64, DateTime.UnixEpoch);
            }
            catch (RunFolderException)
            {
                return null;
            }
        }).ToList();
        var folder = Assert.Single(made, f => f is not null)!;
        Assert.True(RunFolder.IsHeld(folder.FullPath));
        folder.Dispose();
        Assert.Equal([Path.Combine(_root, "one")], Directory.GetFileSystemEntries(_root));
    }

    [Fact]
    public void What_a_link_leads_to_is_never_written()
    {
        var outside = Path.Combine(_root, "outside");
        var file = Path.Combine(_root, "report.html");
        File.WriteAllText(outside, "mine");
        File.CreateSymbolicLink(file + ".partial", outside);
        AtomicFile.Write(file, stream => stream.WriteByte(65));
        Assert.Equal(("mine", "A"), (File.ReadAllText(outside), File.ReadAllText(file)));
        File.CreateSymbolicLink(Path.Combine(_root, "shard-0.journal"), outside);
        Assert.Contains("is a link to", Assert.Throws<IOException>(
            () => new Journal(Path.Combine(_root, "shard-0.journal"))).Message, StringComparison.Ordinal);
        Assert.Equal("mine", File.ReadAllText(outside));
    }

    [Fact]
    public void Of_many_without_a_name_each_gets_a_number_of_its_own()
    {
        var made = Enumerable.Range(0, 16).AsParallel().WithDegreeOfParallelism(8)
            .Select(_ => RunFolder.Create(_root, null, s_campaign, 64, DateTime.UnixEpoch)).ToList();
        Assert.Equal(Enumerable.Range(1, 16).Select(n => $"many-{n:00}"),
            made.Select(f => f.Id).Order(StringComparer.Ordinal));
        Assert.All(made, f => Assert.Equal(f.Id, RunManifest.Read(Path.Combine(f.FullPath, "manifest.json")).Run));
        made.ForEach(f => f.Dispose());
    }

    [Fact]
    public async Task A_later_result_of_a_cell_replaces_the_earlier_one_here_and_on_disk()
    {
        using (var folder = RunFolder.Create(_root, "run", s_campaign, 64, DateTime.UnixEpoch))
        {
            folder.Add([.. Enumerable.Range(0, 300).Select(c => Failed(c))]);
            Assert.False(folder.IsSettled(0));
            folder.Add([.. Enumerable.Range(0, 299).Select(c => Good(c))]);
            Assert.Equal((300L, true, false), (folder.Count, folder.IsSettled(0), folder.IsSettled(1)));
            folder.End("interrupted", 1);
        }

        using var again = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal(299, again.Results.Count(r => r.Error is null));
        Assert.Equal(299, Assert.Single(again.Results, r => r.Error is not null).Cell);
    }

    [Fact]
    public async Task A_replaced_result_of_a_shard_that_is_not_whole_outlives_the_process()
    {
        using (var folder = RunFolder.Create(_root, "run", s_campaign, 64, DateTime.UnixEpoch))
        {
            folder.Add([Failed(3), Good(4)]);
            folder.Add([Good(3)]);
        }

        using var again = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal([3L, 4L], again.Results.Select(r => r.Cell));
        Assert.All(again.Results, r => Assert.Null(r.Error));
    }

    [Fact]
    public async Task A_damaged_record_of_a_journal_is_missing_and_takes_no_other_with_it()
    {
        using (var folder = RunFolder.Create(_root, "run", s_campaign, 64, DateTime.UnixEpoch))
        {
            folder.Add([.. Enumerable.Range(0, 5).Select(c => Good(c))]);
        }

        var journal = Path.Combine(_root, "run", "journal", "shard-0.journal");
        var bytes = await File.ReadAllBytesAsync(journal);
        bytes[(int)(bytes.Length * 0.5)] ^= 1;
        await File.WriteAllBytesAsync(journal, bytes);
        using var again = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal([0L, 1L, 3L, 4L], again.Results.Select(r => r.Cell));
        again.Resume(DateTime.UnixEpoch);
        again.Add([Good(2)]);
        using var last = await RunFolder.OpenAsync(Path.Combine(_root, "run"), BuiltInComponents.Catalog);
        Assert.Equal(5, last.Count);
    }

    [Fact]
    public async Task A_damaged_part_of_a_large_run_is_told_when_it_is_read_and_missing_for_who_mends_it()
    {
        var path = Path.Combine(_root, "large");
        using (var folder = RunFolder.Create(
            _root, "large", Read(RunFolder.KeptCellsMost + 1), 64, DateTime.UnixEpoch))
        {
            folder.Add([.. Enumerable.Range(0, 512).Select(c => Good(c))]);
        }

        var part = Path.Combine(path, "cells", "part-1.parquet");
        var bytes = await File.ReadAllBytesAsync(part);
        bytes[bytes.Length / 3] ^= 1;
        await File.WriteAllBytesAsync(part, bytes);
        using var damaged = await RunFolder.OpenAsync(path, BuiltInComponents.Catalog);
        Assert.Throws<RunFolderException>(() => damaged.Read().Count());
        Assert.Throws<RunFolderException>(() => damaged.Files("cells"));
        using var mended = await RunFolder.OpenAsync(path, BuiltInComponents.Catalog, isMended: true);
        Assert.Equal(256, mended.Count);
        mended.Resume(DateTime.UnixEpoch);
        Assert.Equal(256, mended.Read().Count());
    }

    [Fact]
    public void The_same_results_again_change_no_byte()
    {
        using var folder = RunFolder.Create(_root, "run", s_campaign, 64, DateTime.UnixEpoch);
        folder.Add([.. Enumerable.Range(256, 44).Select(c => Good(c))]);
        var part = Path.Combine(folder.FullPath, "cells", "part-1.parquet");
        var before = File.GetLastWriteTimeUtc(part);
        folder.Add([.. Enumerable.Range(256, 44).Select(c => Good(c))]);
        Assert.Equal((44L, before), (folder.Count, File.GetLastWriteTimeUtc(part)));
    }

    [Fact]
    public async Task A_large_run_reads_what_a_small_one_keeps()
    {
        var large = Read(RunFolder.KeptCellsMost + 1);
        using (var folder = RunFolder.Create(_root, "large", large, 64, DateTime.UnixEpoch))
        {
            Assert.True(folder.IsLarge);
            folder.Add([.. Enumerable.Range(0, 256).Select(c => c == 7 ? Failed(7) : Good(c))]);
            folder.Add([Good(300), Good(512)]);
            folder.Add([Good(7)]);
        }

        using var again = await RunFolder.OpenAsync(Path.Combine(_root, "large"), BuiltInComponents.Catalog);
        Assert.Equal(258, again.Count);
        Assert.Equal([.. Enumerable.Range(0, 256).Select(c => (long)c), 300L, 512L], again.Read().Select(r => r.Cell));
        Assert.All(again.Read(), r => Assert.Equal(Good(r.Cell).ToBytes(), r.ToBytes()));
        Assert.True(again.IsSettled(0));
    }

    private static CellResult Failed(long cell) => new(cell, [], "NOT_FINITE: a test says so");

    private static CellResult Good(long cell)
    {
        var estimates = new Estimate[s_campaign.Measures.Count * s_campaign.Statistics.Count];
        Array.Fill(estimates, new Estimate(cell, cell - 1, cell + 1, 0.25, 8));
        return new CellResult(cell, estimates, null);
    }

    private static Campaign Read(long cells) => TestCampaigns.Parse(FormattableString.Invariant($$"""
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
