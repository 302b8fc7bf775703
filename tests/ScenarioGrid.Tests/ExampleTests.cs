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
        ["bridge-threshold"] = "1e1f02b8d402c632b0394cb83b891546ddb614a9607eca505fbefd9b08b2ba96",
        ["bridge-verification"] = "2f0ef9b43999647acbfd1c16840ca96a68b3648b4154da2d9c1fa2c85d628eca",
        ["challenge-window"] = "9ee22eaff9764de385ba76119d17703f3189291f8648d4dbafb0f10b1fd5fdfc",
        ["collateral-balancing"] = "3d2a4af28b2611d7f30dc5d9054b16031ef45169af9a29796429f31c9d7aae4c",
        ["coupled-crisis"] = "b1b9f5483cf53f4b1566990af4d0c175db4ef142444e3e8b5ba2740c54cdb42c",
        ["custody-proofs"] = "e2e4ad31f903baa657d9283991478e6844ebda161958d6183f6aff178de39103",
        ["deposit-confirmations"] = "2678eb86acf5fb6b50d8ae743e0ee2285d4533bb546f3b2d88975919d32797f8",
        ["gamma-hedge"] = "b322c3b69fa67ac794b6d4b03ef8cee52e21d642193452e45a60233394f49479",
        ["governance-timelock"] = "c4f6aefbd39f1c9b02eeb1672e8b98478c5311d8e500b86eba67cc05d1183eb2",
        ["hedge-bands"] = "1406784d3c03264f6725b4bbda4807204800fb12d3f5d9e31c8c7adbd3617601",
        ["fat-tails"] = "bca218b991a413f3428135fd106cb93091652265a9150557063754e3f7e30d53",
        ["hybrid-book"] = "93cf5203c4f4d4d79e1bd1ee6abcfa87c08691d5f1c46208237e45e9a62bc1f8",
        ["insurance-fund"] = "b648c40e00fa27c5a9d8bac0a89ecb4e96306f96da4316dde608db2da803f026",
        ["load-balancing"] = "cbe9ae4ba26c938c367d27f623eed93a4304373065279977a245660f3b2b8fc6",
        ["market-models"] = "b90e487688870f4cb1b4f0368c08f854697175a5322c788e6acc650d011badd9",
        ["on-chain-pricing"] = "3ac192c9e15c2bbdef1f0e9ff530b55fef57ec60a1890155737e3e376d6b54dc",
        ["optimistic-oracle"] = "c2991be4ea3bf29288aab93103a24d76b092f18087100209a02577388a2866f8",
        ["options-market"] = "f298ac01ae7724e74977ab3cb60ff53598c9d51bdc49c39e29190cbf22bce742",
        ["oracle-design"] = "d596dcaf61aba23aa542f29694e1a2d2a9166c4160a6988105c4750c006ffc2f",
        ["oracle-window"] = "501f994927c5e8a00d64e6c738afb56cedc924266bcf6cb43fff95a69416cf6c",
        ["pause-guardian"] = "b33bca25cf4ebffd04b587f1412d0cebc571e9811090d0c1cb44e15109713e35",
        ["perpetual-margin"] = "94233a4f26631d0c4bed7a5a72b0ad689b350cdefaaa2e2664898649c3746521",
        ["pool-perpetuals"] = "08a37947e180d597d15a7a7a68b550fafc2788b8449d9a1e66cb6e2d5b8bdc65",
        ["portfolio-margin"] = "20b9872bc82017b6c8e9a798ea658725ee0b66a5e996f0b97d03b142463aaa59",
        ["principal-tokens"] = "9f1fbaf8bfaabd785f0b86f453c1420a7eb36821df0596c1b825a3d65d71e88c",
        ["prover-fleet"] = "83f651bc34bd62ad84daaad18adb64914eb4eb34ffa19b6e574dcdb0489d37f6",
        ["rebalancing-tools"] = "9f682d5dbd1efb3a405dc9b7b6f3798f5a9ff29bd49d041959219f781ff6f20f",
        ["resilience"] = "5323f889f97d55fa66ce98a64276f3e63f56ebbfe791a5699e1d0f069022e447",
        ["rare-theft"] = "ba6b240a749081282018d7dcdac64c74482a81968bf3e716d981ca1ecc07c23d",
        ["risk-budget"] = "ffc7b588c4d08b05433532927ccdb8d9a02c6cdb5568e401e3f6b05f244a7ce9",
        ["risk-parity"] = "af90d94d2b126c9db15fe0e03377c084eb6fa7022a2169d6fe6d2c3f37b792b8",
        ["rollup-proof"] = "c08d534e6cdf958226d3d7a11254d8cd52c2238a0fffb327c005c08d5b8e8ef1",
        ["service-pool"] = "651ed0c6d3a86081462ada57f8b25c80b3fcb50492c1cc4a5d7e6239a699ead5",
        ["sharded-chain"] = "38da17566a7e5c08bccad1d2dd4b1b63aaac80510613a164d805ff8d0144c78f",
        ["shared-host"] = "2d4d2cb0955954a900968c156e989750a2f2e4443d3e549ab90e5e3d3be0c6d0",
        ["stable-depeg"] = "a0a90dbcfdc5cad43184c9f9e761e99206723c149e4c190ce552dcac288c75ec",
        ["staking-run"] = "9217bec096b0346f8bae50db49a81f0666cfd07990dc05290c885d1c31ecee57",
        ["theta-vault"] = "48020bf8b07788ebda9b0e5f024bee2c22cc32705622515d625e21c90fb9d435",
        ["treasury"] = "cf4549dd66b8a911daf33cb2685431600d2c128dc72288c40e648cf0f0e05b9f",
        ["architectures"] = "92623ff43f673c58c19958eb1277889447e1acaa8e53f2d75a61f98db6cbc104",
        ["bridge-design"] = "af2e9a16ec607eb61c2b20c8faf55c11f7c6ce294c030be94c6d788a78b611d7",
        ["flagship"] = "ec37384bbc1c160c1f17c762e9bf0e2195c20ef77224de227f9b2d491ea54e25",
        ["lending-design"] = "d872a768244b5210e9d32c72d44228e9cbfdd029c6e655d613386dca011cc662",
        ["margin-architectures"] = "5ce4136245a868ea84ce181eb2f162c45f5ddc1916b55742e4f150ab67edb366",
        ["security-budget"] = "97d58ba82284e5085fb67e630d9b9f043242c13c31b9b850eb139db2b925881e",
        ["surface-audit"] = "5687ce94f23bfcfec34fb56115bac1397b8472e2eb18693189699b2177191d8a",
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
