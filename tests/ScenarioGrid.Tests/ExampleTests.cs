using ScenarioGrid.Campaigns;
using ScenarioGrid.Measures;
using ScenarioGrid.Models.Kernel;
using ScenarioGrid.Scenarios;
using ScenarioGrid.Tests.Campaigns;

namespace ScenarioGrid.Tests;

/// <summary>Every example runs, on few paths and its first, middle and last cell, to a pinned hash: a change of any bit
/// of any model is a conscious edit of this file.</summary>
public class ExampleTests
{
    private const int Paths = 16;

    private static readonly Dictionary<string, string> Pinned = new()
    {
        ["bridge-threshold"] = "e914d94a7a4d56ecb825b80d45c986fbce143b80e251ec88e13eec947245c1b1",
        ["bridge-verification"] = "82e2f331016cfa3e5ec4ac53c452f2f7380f80c6656000923badab1868156cae",
        ["challenge-window"] = "4d697ffbff14d0807ff4c25f01a06561517e1ba0600fcb6f94c1317e5bfa8ca2",
        ["collateral-balancing"] = "39e27f4f2d503ef8c54c9f8b467ccab816786f970513a8366c742de76426a6db",
        ["coupled-crisis"] = "305262e7e8566a67cb741aa5b13ccd3745011ea3f785f9004b10c9d3696ef798",
        ["custody-proofs"] = "d4a367028c1fd973864d97b7991b3bf7c2cfcde31866a24f39f3f13dc1974a0f",
        ["deposit-confirmations"] = "2678eb86acf5fb6b50d8ae743e0ee2285d4533bb546f3b2d88975919d32797f8",
        ["gamma-hedge"] = "be665d5066f4a1891001d6044246516670c7ba85b21a9159d7afc74eff5acefd",
        ["governance-timelock"] = "67c7d03e2f39ba326bcafd725d6fdd546b18d4e2ab2c51496e4b792d761edeea",
        ["hedge-bands"] = "32babbada64a8c2f09fcc4c524df287ded7c47a18b866a201ce6a45c77c82f28",
        ["fat-tails"] = "b545e09c845c9c4a52e8054e8cb539683ddf74d7e01e4c8837e2360d539950a5",
        ["hybrid-book"] = "ac4579a79aa53f667cd2f7d104dde85fd32a089c029165960ec41011a335d0ae",
        ["insurance-fund"] = "cf2444080fc9fe8e9f8ed72795c14b48d92764dc25e4e9505a848b797cd1d294",
        ["load-balancing"] = "f79dc70302906a2b0030a86bee4db04d975fb1cbe73e6cbbcc0dbc407ccc6530",
        ["market-models"] = "9f7611e57bc104038b5ae6a3e2b8cec72dbc07d7ac3aec92fc6a331004a8000c",
        ["on-chain-pricing"] = "1eac3c79764d54fe31601471eb5c190fb8c6a495d4b5d53e323d856098c66b03",
        ["optimistic-oracle"] = "0c43679f1727c816a68b4d5773d22063e1684da5bc5ed71670ff983ccf12c5cd",
        ["options-market"] = "6f6e4cd2069d4b695ea8f97ab1c2473ce208a30cfe69964babad593aed7d357c",
        ["oracle-design"] = "d19bd82fe6b6aa2f7efa1f6d43d60c6b60f6b82227ccfa8e1bbb48a5697427ae",
        ["oracle-window"] = "ae439ec8d6e39030194717e8a9e0c85a776d6f0707f5f23549685eb16fca0e4a",
        ["pause-guardian"] = "9b4d64095ca99a4a93073446cb13f90f34b55f22483dc43f837ac6b2365f5a05",
        ["perpetual-margin"] = "90156c352df3574865e4bf5d6600358de16c50bf8cbf9f051cf07127c9d6dae8",
        ["pool-perpetuals"] = "31cfc920fbb6054449f6830ff52b1ee4303ab4780d0a9d7b91ad09695a33045f",
        ["portfolio-margin"] = "c88dbe84acb3a472b1684a11ccaa0b633f7a1ad6dcbd0e5400df24fe4b9b8621",
        ["principal-tokens"] = "263fac7c6ead886d039d720f7142d425493becad73d1318fb02b41f73b3f102f",
        ["prover-fleet"] = "83f651bc34bd62ad84daaad18adb64914eb4eb34ffa19b6e574dcdb0489d37f6",
        ["rebalancing-tools"] = "37dad44ddb43c1ea6462be9ce66ed704f41e926a2fd5a3cb5c5f0423af195948",
        ["resilience"] = "06da0024f91594671b45c4885a13993d5fe44740b534e3157c6ca54aa30e727b",
        ["rare-theft"] = "5aba7645233a7c59bc6dda0ac6a1ae144c0333ad10f2f531b82dcd441992b067",
        ["risk-budget"] = "e481b52926013598ecc26133ead33a12da36e0cccf25eba60253e247a29dc30f",
        ["risk-parity"] = "af90d94d2b126c9db15fe0e03377c084eb6fa7022a2169d6fe6d2c3f37b792b8",
        ["rollup-proof"] = "884cb2d668143e18bb890421c28ec4bdb619c4b54acd2c66a8d3441799329e9f",
        ["service-pool"] = "651ed0c6d3a86081462ada57f8b25c80b3fcb50492c1cc4a5d7e6239a699ead5",
        ["sharded-chain"] = "4dc0dfa61e5523be161948361bbda034435b0c358580cb20ba65e8297f8c7cc7",
        ["shared-host"] = "e8237e0190d71e804083ee1204570c9a6161925a6100cf9a87e6e353eae0bfc8",
        ["stable-depeg"] = "dbb3dc43235fd39442b720d57476992be34ee2d515b377a13a26975d59f668fa",
        ["staking-run"] = "3e8e6f4e120694984a887849b2ac6137b7fc4c809366242de72dba21b4b1c8a2",
        ["theta-vault"] = "9c6561639bfeefbda13f784379b1b48e747dabba5f17f9e9daf1c63ab0dbde5f",
        ["treasury"] = "cf4549dd66b8a911daf33cb2685431600d2c128dc72288c40e648cf0f0e05b9f",
        ["architectures"] = "ae081fe8e5e917f03e86d14995b5421eedf478609d2071d5f74a6c2590ce320e",
        ["bridge-design"] = "3f7ef3f5335b4834c95739bce470bad2847d472a0377b064933fcee6860682ad",
        ["flagship"] = "e75d786ff9790899adfae61fd98a78bbd16986e040b2fa61df43e41229459586",
        ["lending-design"] = "3c0d5bf02236ed17393e26ffd5ebe4fbb4ba862ea0c6e124e922b7f885a998a3",
        ["margin-architectures"] = "d5a05427e5a312d42c8e41d145139ff7529d71f57b9b93f8a93f6bf87d5e306e",
        ["security-budget"] = "5123665d2e5b44c63827f1058123e1dcb80412bebaea29d3ee073e0606e5b463",
        ["surface-audit"] = "a3f0c20f6582779edcaa106d55e27ba1de254ab94f3e92cf83fde5983d4e4870",
    };

    private static string Folder => Path.Combine(Corpus.Root, "examples");

    private static readonly string[] Names =
    [
        .. Directory.GetFiles(Folder, "*.yaml").Select(f => Path.GetFileNameWithoutExtension(f))
            .Order(StringComparer.Ordinal),
    ];

    public static TheoryData<string> Examples { get; } = [.. Names];

    [Theory]
    [MemberData(nameof(Examples))]
    public void Few_paths_of_an_example_run_to_the_pinned_bits(string example)
    {
        var read = Read(example);
        var paths = read.Rare is null ? Paths : RareSpec.Group * RareSpec.GroupsLeast;
        var campaign = read with { Paths = paths, Worlds = Worlds.None };
        var last = new ScenarioPlan(campaign).Cells.Count - 1;
        var results = Run(campaign, [0, last / 2, last]);
        Assert.All(results, r => Assert.Null(r.Error));
        var hash = CellResult.Hash(results);
        Assert.True(
            hash == Pinned.GetValueOrDefault(example), $"the results of {example} changed; they are now {hash}");
    }

    [Fact]
    public void Every_pinned_example_exists() =>
        Assert.Equal(Pinned.Keys.Order(StringComparer.Ordinal), Names);

    [Fact]
    public void Dearer_gas_makes_liquidations_later_at_the_same_settings()
    {
        var campaign = Read("coupled-crisis") with { Paths = Paths, Worlds = Worlds.None };
        double Late(double severity)
        {
            var shocks = campaign.Shocks.Select(s => s.Name != "rush" ? s
                : s with { Time = s.Time with { Severity = severity } }).ToList();
            var result = Run(campaign with { Shocks = shocks }, [22]).Single();
            var measure = campaign.IndexOfMeasure("vaults.lateLiquidations");
            var mean = campaign.Statistics.ToList().IndexOf("mean");
            return result.At(measure, mean, campaign.Statistics.Count).Value;
        }

        var (calm, dear) = (Late(0), Late(2));
        Assert.True(dear > 1.01 * calm, $"late liquidations {calm} with calm gas, {dear} with dear gas");
    }

    private static IReadOnlyList<CellResult> Run(Campaign campaign, long[] cells)
    {
        var plan = new ScenarioPlan(campaign);
        var runner = new CellRunner(plan, ScenarioFactory.Instances(plan), cells);
        while (!runner.IsDone)
        {
            runner.Advance(long.MaxValue / 2);
        }

        return [.. runner.TakeResults().OrderBy(r => r.Cell)];
    }

    private static Campaign Read(string example)
    {
        var problems = new Problems();
        var file = Path.Combine(Folder, example + ".yaml");
        var campaign = CampaignFile.Read(file, File.ReadAllBytes(file), ComponentCatalog.Default, problems);
        Assert.True(campaign is not null, string.Join('\n', problems.Sorted()));
        return campaign!;
    }
}
