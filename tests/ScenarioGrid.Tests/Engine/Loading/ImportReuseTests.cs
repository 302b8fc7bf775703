using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>An instance gets the data of the files that it names, whatever was imported before.</summary>
public sealed class ImportReuseTests : IDisposable
{
    private const string Assets = "asset,price,threshold,bonus,follows\nWETH,2000,0.8,0.05,ETH\nUSDC,1,0,0,USD";
    private const string Book = "account,asset,supplied,borrowed\na,WETH,1000,0\na,USDC,0,#00000\n";

    /// <summary>The folders that each have all data files, under the same names and with other numbers.</summary>
    private static readonly string[] Folders = [".", "march", "april", "april/late"];

    private static readonly Input Lender = new(
        "kind: cdp-lending, oracle: feed, router: pool", "positions", "positions.csv", ", assets: assets.csv", Book);

    private static readonly Input[] Inputs =
    [
        Lender,
        new("kind: multisig-bridge, tvl: 90M USD", "transfers", "transfers.csv", "",
            "time,amount_usd\n2024-03-01T09:00:00Z,#000\n2024-03-09T09:00:00Z,5000\n"),
        new("kind: aggregator-venue, market: eth", "depth", "depth.csv", "",
            "within_bps,bids_quote,asks_quote\n100,#00000,500000\n500,2000000,2000000\n"),
        new("kind: concentrated-liquidity-venue, market: eth", "ticks", "ticks.csv",
            ", base: token0, decimals0: 6, decimals1: 6, tick: 76000, quotePrice: 1 USD",
            "tick,liquidity_net\n70000,#000000000000\n80000,-#000000000000\n"),
    ];

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("scenariogrid-test-");
    private readonly DirectoryInfo _cache;

    public ImportReuseTests()
    {
        _cache = _root.CreateSubdirectory("cache");
        foreach (var (index, folder) in Folders.Index())
        {
            Directory.CreateDirectory(GetPath(folder));
            Write($"{folder}/assets.csv", Assets);
            foreach (var input in Inputs)
            {
                Write($"{folder}/{input.File}", input.Rows.Replace('#', (char)('1' + index)));
            }
        }
    }

    public void Dispose() => _root.Delete(recursive: true);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [Trait("Length", "Long")]
    public void Campaigns_from_includes_and_overrides_have_the_tables_of_the_files_that_they_name(int seed)
    {
        var random = new Random(seed);
        var editor = CreateInputs(hasCache: false);
        for (var round = 0; round < 12; round++)
        {
            var input = Inputs[round % Inputs.Length];
            Choice[] choices = [Choose("one", input, random), Choose("two", input, random)];
            string[] overrides = [.. choices.SelectMany(choice => choice.Overrides)];
            var text = CreateCampaign(choices.Select(choice => choice.Include), choices.Select(choice => choice.Own));
            var context = $"seed {seed}, round {round}, --set {string.Join(' ', overrides)}\n{text}";

            var withoutReuse = choices.Select(choice => ImportAlone(input, choice.Folder)).ToList();
            var fresh = Bind(text, CreateInputs(hasCache: false), overrides);

            Assert.True(withoutReuse.SequenceEqual(choices.Select(c => GetTable(fresh, c.Name, input))), context);
            Assert.True(fresh.Text == Bind(text, editor, overrides).Text, context);
            Assert.True(fresh.Text == Bind(text, CreateInputs(hasCache: true), overrides).Text, context);
        }

        Assert.InRange(_cache.GetFiles().Length, Inputs.Length, 23);
    }

    [Fact]
    public void The_cache_does_not_carry_the_book_of_one_month_into_the_next()
    {
        string Load(string month)
        {
            var text = CreateCampaign([WriteInstance("one", Lender, month)], ["one: {positions: {rows: 256}}"]);
            return GetTable(Bind(text, CreateInputs(hasCache: true)), "one", Lender);
        }

        Assert.Equal(ImportAlone(Lender, "march"), Load("march"));
        Assert.Equal(ImportAlone(Lender, "april"), Load("april"));
        Assert.NotEqual(Load("march"), Load("april"));
    }

    [Fact]
    public void Instances_that_name_the_same_files_share_one_import_wherever_their_options_are()
    {
        Write("march/two.yaml", FormatInstance("two", Lender, "rows: 256, "));
        string[] includes = [WriteInstance("one", Lender, "march"), "march/two.yaml"];
        var text = CreateCampaign(includes, ["one: {positions: {rows: 256}}"]);

        Bind(text, CreateInputs(hasCache: true));
        var entry = Assert.Single(_cache.GetFiles());
        entry.LastWriteTimeUtc = DateTime.UnixEpoch;
        Bind($"# A remark.\n{text}", CreateInputs(hasCache: true), "paths=128");

        Assert.NotEqual(DateTime.UnixEpoch, Assert.Single(_cache.GetFiles()).LastWriteTimeUtc);
    }

    [Fact]
    public void A_book_that_only_its_provenance_made_plausible_is_rejected_once_that_is_gone()
    {
        var book = "account,asset,supplied,borrowed\n"
            + string.Concat(Enumerable.Range(0, 50).Select(id => $"a{id},WETH,1000,0\na{id},USDC,0,100\n"));
        Write("march/positions.csv", book);
        Write("march/provenance.json", Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(book))));
        var text = CreateCampaign([WriteInstance("one", Lender, "march")], []);
        var editor = CreateInputs(hasCache: true);
        Bind(text, editor);
        Assert.Single(_cache.GetFiles());

        File.Delete(GetPath("march/provenance.json"));

        Assert.All([editor, CreateInputs(hasCache: true)], inputs =>
        {
            var problems = new DiagnosticBag();
            Assert.Null(Open(text, inputs, problems).Bind([], problems));
            Assert.Equal("BASE_UNITS", Assert.Single(problems.Sorted()).Code);
        });
    }

    private static string CreateCampaign(IEnumerable<string> includes, IEnumerable<string> instances) => $$"""
        version: 1
        campaign: reuse
        paths: 64
        include: [{{string.Join(", ", includes)}}]
        scenario:
          horizon: 1h
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            feed: {kind: push-feed, market: eth}
            pool: {kind: constant-product-venue, market: eth}
            {{string.Join("\n    ", instances)}}
        """;

    private static string FormatInstance(string name, Input input, string options = "") =>
        $"scenario:\n  instances:\n    {name}: {{{input.Settings}, "
        + $"{input.Key}: {{{options}file: {input.File}{input.Options}}}}}\n";

    private static string GetTable(Campaign campaign, string instance, Input input)
    {
        var root = SpecReader.Read("bound", Encoding.UTF8.GetBytes(campaign.Text), new DiagnosticBag())!;
        string[] keys = ["scenario", "instances", instance, input.Key];
        var value = keys.Aggregate(root, (map, key) => ((SpecMap)map).Entries.Single(entry => entry.Key == key).Value);
        return ((SpecScalar)value).Text;
    }

    /// <summary>Includes an instance from a folder, and may add an option or replace its file from elsewhere.</summary>
    private Choice Choose(string name, Input input, Random random)
    {
        var folder = Folders[random.Next(Folders.Length)];
        var choice = new Choice(name, folder, WriteInstance(name, input, folder), "", []);
        return random.Next(5) switch
        {
            0 => choice,
            1 => choice with { Overrides = [$"{name}.{input.Key}.ignoreColumns=[remark]"] },
            2 => choice with { Folder = ".", Overrides = [$"{name}.{input.Key}.file={input.File}"] },
            3 => choice with { Folder = ".", Own = $"{name}: {{{input.Key}: {{file: {input.File}}}}}" },
            _ => choice with { Own = $"{name}: {{{input.Key}: {{ignoreColumns: [remark]}}}}" },
        };
    }

    /// <summary>Returns the table of a folder's file, from a campaign that imports nothing else.</summary>
    private string ImportAlone(Input input, string folder)
    {
        var text = CreateCampaign([WriteInstance("alone", input, folder)], []);
        return GetTable(Bind(text, CreateInputs(hasCache: false)), "alone", input);
    }

    private string WriteInstance(string name, Input input, string folder)
    {
        Write($"{folder}/{name}.yaml", FormatInstance(name, input));
        return $"{folder}/{name}.yaml";
    }

    private InputFiles CreateInputs(bool hasCache) => new(
        new InputFolders(_root.FullName, null), BuiltInComponents.Catalog,
        hasCache ? new ImportCache(_cache.FullName) { MinInputBytes = 0 } : null);

    private Campaign Bind(string text, InputFiles inputs, params string[] overrides)
    {
        var problems = new DiagnosticBag();
        var campaign = Open(text, inputs, problems).Bind(overrides, problems);
        Assert.True(campaign is not null, $"{problems}\n{text}");
        return campaign;
    }

    private CampaignSource Open(string text, InputFiles inputs, DiagnosticBag problems) =>
        CampaignSource.Open(GetPath("campaign.yaml"), Encoding.UTF8.GetBytes(text), inputs, problems)!;

    private void Write(string name, string text) => File.WriteAllText(GetPath(name), text);

    private string GetPath(string name) => Path.Combine(_root.FullName, name);

    /// <summary>A kind with a data file, in whose rows # stands for a digit that differs by folder.</summary>
    private sealed record Input(string Settings, string Key, string File, string Options, string Rows);

    /// <summary>The sources of one instance, and the folder whose file it must get.</summary>
    private sealed record Choice(string Name, string Folder, string Include, string Own, string[] Overrides);
}
