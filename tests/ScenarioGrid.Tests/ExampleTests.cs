using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests;

/// <summary>Every example runs, on few paths and its first, middle and last cell, to a pinned hash: a change of any bit
/// of any model is a conscious edit of this file.</summary>
public class ExampleTests
{
    private const int Paths = 16;

    private static readonly Dictionary<string, string> Pinned = new()
    {
        ["bridge-threshold"] = "e914d94a7a4d56ecb825b80d45c986fbce143b80e251ec88e13eec947245c1b1",
        ["bridge-verification"] = "d3756ff2ecb5476fc76fc41b9318c73296f761bb8c9636f8d4fc287d1e005220",
        ["challenge-window"] = "4d697ffbff14d0807ff4c25f01a06561517e1ba0600fcb6f94c1317e5bfa8ca2",
        ["collateral-balancing"] = "39e27f4f2d503ef8c54c9f8b467ccab816786f970513a8366c742de76426a6db",
        ["coupled-crisis"] = "5d42c1889e5b14ebcfe71018f89c12a83be7f5dcadcff0f62964d842839beefb",
        ["custody-proofs"] = "b5d842cde43bcc620ffa4c99bbfc73570dfeb17ec9ea1706319348f875ead0de",
        ["deposit-confirmations"] = "2678eb86acf5fb6b50d8ae743e0ee2285d4533bb546f3b2d88975919d32797f8",
        ["gamma-hedge"] = "be665d5066f4a1891001d6044246516670c7ba85b21a9159d7afc74eff5acefd",
        ["governance-timelock"] = "67c7d03e2f39ba326bcafd725d6fdd546b18d4e2ab2c51496e4b792d761edeea",
        ["hedge-bands"] = "32babbada64a8c2f09fcc4c524df287ded7c47a18b866a201ce6a45c77c82f28",
        ["fat-tails"] = "b545e09c845c9c4a52e8054e8cb539683ddf74d7e01e4c8837e2360d539950a5",
        ["hybrid-book"] = "ea49577194c32c1dbb59d4bc62e28771df13d780625e47199685619b4d854453",
        ["insurance-fund"] = "f790532fafbba290307c1cc3bed6be67a717e7821d3e9c77b79304e02cd616bb",
        ["load-balancing"] = "754f75622299554c66de8b1d31d8d712d931e90a321d3634f3d57fc3e52c2028",
        ["market-models"] = "9f7611e57bc104038b5ae6a3e2b8cec72dbc07d7ac3aec92fc6a331004a8000c",
        ["on-chain-pricing"] = "1eac3c79764d54fe31601471eb5c190fb8c6a495d4b5d53e323d856098c66b03",
        ["optimistic-oracle"] = "4557f7b3638d0e3b8fdac46851a90a8c6a4dfe41f76832a0e08c89aff1e4f878",
        ["options-market"] = "6f6e4cd2069d4b695ea8f97ab1c2473ce208a30cfe69964babad593aed7d357c",
        ["oracle-design"] = "3baf822a90c667df21b5cf93b0ef09d314dbba75d92376a00a513565b1cd2732",
        ["oracle-window"] = "a8a5d5bdd7ca0f73a5b49bdbe42c69bc7a99fc9bb5ee8bdaab18a6a28c64b70d",
        ["pause-guardian"] = "9b4d64095ca99a4a93073446cb13f90f34b55f22483dc43f837ac6b2365f5a05",
        ["perpetual-margin"] = "90156c352df3574865e4bf5d6600358de16c50bf8cbf9f051cf07127c9d6dae8",
        ["pool-perpetuals"] = "d9471ab8bf3809e72c4931caed4c8cb8e0b65dc3a5218d25ef2f593d2317a242",
        ["portfolio-margin"] = "c88dbe84acb3a472b1684a11ccaa0b633f7a1ad6dcbd0e5400df24fe4b9b8621",
        ["principal-tokens"] = "d9ab71a19164f0b9339458d2ad80da6ee98fc9d4344a611a4d5af5f623b0dd28",
        ["prover-fleet"] = "83f651bc34bd62ad84daaad18adb64914eb4eb34ffa19b6e574dcdb0489d37f6",
        ["rebalancing-tools"] = "37dad44ddb43c1ea6462be9ce66ed704f41e926a2fd5a3cb5c5f0423af195948",
        ["resilience"] = "7a83bec8087f0e5d0976d0b420a95981e7d3b5f1969c1758e759b3594519110d",
        ["rare-theft"] = "5aba7645233a7c59bc6dda0ac6a1ae144c0333ad10f2f531b82dcd441992b067",
        ["risk-budget"] = "e481b52926013598ecc26133ead33a12da36e0cccf25eba60253e247a29dc30f",
        ["risk-parity"] = "af90d94d2b126c9db15fe0e03377c084eb6fa7022a2169d6fe6d2c3f37b792b8",
        ["rollup-proof"] = "56092e0ed6742bce6e25d272d0a46db315d129ebc094ef2fda1424a2def746a3",
        ["service-pool"] = "651ed0c6d3a86081462ada57f8b25c80b3fcb50492c1cc4a5d7e6239a699ead5",
        ["sharded-chain"] = "6b581f6283877febdad377e033ded85a3b6fd6609be98c5df44c70c2d9ed3308",
        ["shared-host"] = "2c65ba2854c8630f419eedee5cd0ad5ccaa9943dd022d780e53edf887cc688ce",
        ["stable-depeg"] = "da82349e9e51ab68ea24d1a2d551a6590fb4703d99671455f040057213dd5fac",
        ["staking-run"] = "3e8e6f4e120694984a887849b2ac6137b7fc4c809366242de72dba21b4b1c8a2",
        ["theta-vault"] = "9c6561639bfeefbda13f784379b1b48e747dabba5f17f9e9daf1c63ab0dbde5f",
        ["treasury"] = "cf4549dd66b8a911daf33cb2685431600d2c128dc72288c40e648cf0f0e05b9f",
        ["architectures"] = "ae081fe8e5e917f03e86d14995b5421eedf478609d2071d5f74a6c2590ce320e",
        ["bridge-design"] = "3f7ef3f5335b4834c95739bce470bad2847d472a0377b064933fcee6860682ad",
        ["flagship"] = "62c962d382c0b2d25b31eba0a26c932b73cc59beebc178836449dfbe5dada610",
        ["lending-design"] = "c54e7f47d8f3b607c6c99791024dc27436a95bdafb2d7b8d214e961a6f6e66bb",
        ["margin-architectures"] = "d5a05427e5a312d42c8e41d145139ff7529d71f57b9b93f8a93f6bf87d5e306e",
        ["security-budget"] = "8292e240bdd37edc7b4179d477a7f169277753ad6e6656e6c3ea65e7e003e82a",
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
        var paths = read.RareEvent is null ? Paths : RareEventSpec.GroupSize * RareEventSpec.MinGroups;
        var campaign = read with { Paths = paths, StressCases = StressCaseSet.None };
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
    public void Higher_gas_prices_delay_liquidations_in_the_same_configuration()
    {
        var campaign = Read("coupled-crisis") with { Paths = Paths, StressCases = StressCaseSet.None };
        double LateLiquidations(double severity)
        {
            var shocks = campaign.Shocks.Select(s => s.Name != "rush" ? s
                : s with { Time = s.Time with { Severity = severity } }).ToList();
            var result = Run(campaign with { Shocks = shocks }, [22]).Single();
            var measure = campaign.IndexOfMeasure("vaults.lateLiquidations");
            var mean = campaign.Statistics.ToList().IndexOf("mean");
            return result.At(measure, mean, campaign.Statistics.Count).Value;
        }

        var calm = LateLiquidations(0);
        var expensive = LateLiquidations(2);
        Assert.True(expensive > 1.01 * calm, $"late liquidations {calm} with calm gas, {expensive} with expensive gas");
    }

    private static IReadOnlyList<CellResult> Run(Campaign campaign, long[] cells)
    {
        var plan = new ScenarioPlan(campaign);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), cells);
        while (!runner.IsDone)
        {
            runner.Advance(long.MaxValue / 2);
        }

        return [.. runner.TakeResults().OrderBy(r => r.Cell)];
    }

    private static Campaign Read(string example)
    {
        var problems = new DiagnosticBag();
        var file = Path.Combine(Folder, example + ".yaml");
        var campaign = CampaignFile.Read(file, File.ReadAllBytes(file), BuiltInComponents.Catalog, problems);
        Assert.True(campaign is not null, string.Join('\n', problems.Sorted()));
        return campaign!;
    }
}
