using System.Numerics;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Pools;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Tests.Lenders;
using ScenarioGrid.Import.Tests.Nodes;
using static ScenarioGrid.Import.Tests.Nodes.FakeNode;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>Tests <c>init --from</c> on the folders that the importers write.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class ImportedSystemTests : IDisposable
{
    private const long Unit = 1_000_000;

    private static readonly Address Usdc = FakeAave.GetToken(0);
    private static readonly Address Weth = FakeAave.GetToken(1);
    private static readonly Address Rseth = FakeAave.GetToken(2);
    private static readonly Address Pair = At(50);
    private static readonly Address Pool = At(51);
    private static readonly Address Morpho = At(52);

    private readonly TempFolder _folder = new();
    private readonly FakeNode _node = new FakeAave(20, "WETH", "rsETH", "PT-rsETH-25JUN2026", "WBTC", "AAVE").Node;

    public void Dispose()
    {
        _node.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Imported_lenders_and_pools_form_a_campaign_that_fails_after_a_theft()
    {
        await ImportAllAsync();
        string[] state = ["--state", _folder["state"]];
        await File.WriteAllTextAsync(_folder["kelp.yaml"], "{kind: multisig-bridge, tvl: 300M USD, limit: none}");
        await File.WriteAllTextAsync(_folder["markets.yaml"], "scenario: {instances: {btc: {kind: gbm-market}}}");
        string[] push = ["instance", "push", "kelp", _folder["kelp.yaml"], "--time", "now", "--asset", "rsETH"];
        (await ConsoleRun.RunAsync([.. push, "--chain", "ethereum", .. state])).Expect(ExitCode.Ok);

        (await InitAsync(["kelp", "--markets", _folder["markets.yaml"], .. state])).Expect(ExitCode.Ok);

        var campaign = _folder["system/campaign.yaml"];
        var text = await File.ReadAllTextAsync(campaign);
        Assert.Contains("venues: [aave-eth-venue]", text, StringComparison.Ordinal);
        Assert.Contains("refillTime: 10m", text, StringComparison.Ordinal);
        Assert.Contains("PTRSETH25JUN2026: feed-rseth-ethereum", text, StringComparison.Ordinal);
        (await ConsoleRun.RunAsync(["validate", campaign, .. state])).Expect(ExitCode.Ok);

        // The attacker empties the only pool of rsETH, whose router must still have a price.
        string[] run = ["run", campaign, "--set", "paths=16", "--runs", _folder["runs"], .. state];
        (await ConsoleRun.RunAsync(run)).Expect(ExitCode.LimitViolated);
    }

    [Fact]
    public async Task A_pool_cannot_count_twice()
    {
        await ImportAllAsync();
        await ImportAsync("pair", new PoolImporter(PoolImporter.UniswapV2, Pair));

        var result = (await InitAsync(_folder["pair"])).Expect(ExitCode.Usage);

        Assert.Contains("aave-eth-venue and pair", result.Error, StringComparison.Ordinal);
    }

    private Task<CliResult> InitAsync(params string[] further) => ConsoleRun.RunAsync(
    [
        "init", "--dir", _folder["system"], "--depth", "WBTC=5M", "--depth", "AAVE=1M",
        "--from", _folder["aave"], _folder["morpho"], _folder["uniswap"], .. further,
    ]);

    private async Task ImportAllAsync()
    {
        _node.ChainId = 1;
        DefinePools();
        DefineMorpho();
        var options = new LenderOptions { Venues = new Dictionary<string, Address> { ["WETH"] = Pair } };
        await ImportAsync("aave", new AaveImporter(FakeAave.Pool, options));
        await ImportAsync("morpho", new MorphoImporter(Morpho, Hex.FormatNumber(1, Hex.WordDigits), options));

        // A pool's price is never exactly that of an oracle.
        var pool = new PoolImporter(PoolImporter.UniswapV3, Pool) { Quote = "WETH", QuotePrice = 1940 };
        await ImportAsync("uniswap", pool);
    }

    private async Task ImportAsync(string name, Importer importer) =>
        ImportFiles.Write(ImportFiles.Format(await importer.RunAsync(CreateOptions(_node))), _folder[name]);

    private void DefinePools()
    {
        const long Liquidity = 10_000 * Unit;
        Array.ForEach([Usdc, Weth, Rseth], token => _node.Define(token, "balanceOf(address)", 100 * Unit * Unit));
        _node.Define(Pair, "token0()", Usdc).Define(Pair, "token1()", Weth)
            .Define(Pair, "getReserves()", 20 * Unit * Unit, Liquidity, 0);
        _node.Define(Pool, "token0()", Weth).Define(Pool, "token1()", Rseth).Define(Pool, "liquidity()", Liquidity);
        _node.Define(Pool, "slot0()", BigInteger.One << 96, 0, 0, 1, 1, 0, 1)
            .Define(Pool, "tickSpacing()", 60).Define(Pool, "fee()", 3000);

        // The only position reaches from the first tick of word -1 to that of word 1.
        var minusOne = (BigInteger.One << 256) - 1;
        _node.Define(Pool, "tickBitmap(int16)", words => Words(words[0] == 1 || words[0] == minusOne ? 1 : 0));
        _node.Define(Pool, "ticks(int24)", words => Words(Liquidity, words[0] == 256 * 60 ? -Liquidity : Liquidity));
    }

    private void DefineMorpho()
    {
        const long Debt = 100_000 * Unit;
        _node.Define(Morpho, "idToMarketParams(bytes32)", Usdc, Weth, Morpho, 0, 86 * BigInteger.Pow(10, 16))
            .Define(Morpho, "price()", 2010 * BigInteger.Pow(10, 36));
        _node.Define(Morpho, "market(bytes32)", 2 * Debt, 2 * Debt * Unit, Debt, Debt * Unit, 1, 0)
            .Define(Morpho, "position(bytes32,address)", 0, Debt * Unit, 100 * Unit);
        _node.AddLog(200, MorphoImporter.GetBorrowEvent(Morpho, 1), At(60));
    }
}
