using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public sealed class ImportCacheTests : IDisposable
{
    private const int LargeBook = 600;

    private static readonly byte[] Campaign = """
        version: 1
        campaign: cached
        paths: 64
        scenario:
          horizon: 1h
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            feed: {kind: push-feed, market: eth}
            pool: {kind: constant-product-venue, market: eth}
            lending: {kind: cdp-lending, oracle: feed, router: pool, positions: {file: book.csv, assets: assets.csv}}
        limits: [lending.badDebt.p95 < 1M USD]
        """u8.ToArray();

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");
    private readonly DirectoryInfo _cache;

    public ImportCacheTests()
    {
        _cache = _folder.CreateSubdirectory("cache");
        File.WriteAllText(
            GetPath("assets.csv"), "asset,price,threshold,bonus,follows\nWETH,2000,0.8,0.05,ETH\nUSDC,1,0,0,USD\n");
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_stored_import_gives_the_same_campaign_and_warnings()
    {
        WriteBook(LargeBook, debt: 1000);
        var expected = Load(cache: null);

        Assert.Contains("book.csv", expected.Warnings, StringComparison.Ordinal);
        Assert.Equal(expected, Load(_cache));
        Assert.Single(_cache.GetFiles());
        Assert.Equal(expected, Load(_cache));
    }

    [Fact]
    public void A_change_that_keeps_the_size_and_the_time_of_a_file_is_seen()
    {
        WriteBook(LargeBook, debt: 1000);
        var written = File.GetLastWriteTimeUtc(GetPath("book.csv"));
        var before = Load(_cache);
        WriteBook(LargeBook, debt: 1100);
        File.SetLastWriteTimeUtc(GetPath("book.csv"), written);

        Assert.NotEqual(before, Load(_cache));
        Assert.Equal(Load(cache: null), Load(_cache));
    }

    [Fact]
    public void A_damaged_entry_is_ignored()
    {
        WriteBook(LargeBook, debt: 1000);
        var expected = Load(_cache);
        var entry = Assert.Single(_cache.GetFiles()).FullName;
        var bytes = File.ReadAllBytes(entry);
        bytes[bytes.Length / 2] ^= 1;
        File.WriteAllBytes(entry, bytes);

        Assert.Equal(expected, Load(_cache));
    }

    [Fact]
    public void A_small_book_is_not_stored()
    {
        WriteBook(accounts: 10, debt: 1000);

        Load(_cache);

        Assert.Empty(_cache.GetFiles());
    }

    [Fact]
    public void A_full_cache_forgets_the_entry_that_was_used_longest_ago()
    {
        WriteBook(LargeBook, debt: 1000);
        var folders = new InputFolders(_folder.FullName, null);
        var cache = new ImportCache(_cache.FullName) { MaxBytes = 1500 };
        var import = new DataImport(new ImportedData(new Table(new byte[1000]), []), ["book.csv"], []);
        string?[] hashes = [ImportCache.Hash(GetPath("book.csv"))];
        cache.Add("old", import, hashes, folders);
        Assert.Single(_cache.GetFiles()).LastWriteTimeUtc = DateTime.UnixEpoch;

        cache.Add("new", import, hashes, folders);

        Assert.Null(cache.Find("old", folders));
        Assert.Equal(import.Data.Table.Hash, cache.Find("new", folders)!.Data.Table.Hash);
    }

    private string GetPath(string name) => Path.Combine(_folder.FullName, name);

    /// <summary>Writes a book with a remark that makes it large, and with enough loans under water to warn.</summary>
    private void WriteBook(int accounts, int debt)
    {
        var remark = new string('x', 500);
        var rows = Enumerable.Range(0, accounts).Select(
            i => $"a{i},WETH,{(i % 10 == 0 ? "0.6" : "2")},0,{remark}\na{i},USDC,0,{debt},{remark}");
        File.WriteAllLines(GetPath("book.csv"), rows.Prepend("account,asset,supplied,borrowed,remark"));
    }

    private (string Text, string Warnings) Load(DirectoryInfo? cache)
    {
        var problems = new DiagnosticBag();
        var source = CampaignSource.Open(
            GetPath("campaign.yaml"), Campaign, BuiltInComponents.Catalog, problems, cacheFolder: cache?.FullName);
        var campaign = source?.Bind([], problems);
        Assert.True(campaign is not null, problems.ToString());
        return (campaign.Text, string.Join('\n', problems.Warnings));
    }
}
