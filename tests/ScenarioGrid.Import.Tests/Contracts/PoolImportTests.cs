using System.Numerics;
using System.Text;
using System.Text.Json.Nodes;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Pools;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;
using static ScenarioGrid.Import.Tests.Nodes.FakeNode;

namespace ScenarioGrid.Import.Tests.Contracts;

public sealed class PoolImportTests : IDisposable
{
    private const int Spacing = 60;

    private static readonly Address Pool = At(1);
    private static readonly Address Token0 = At(2);
    private static readonly Address Token1 = At(3);
    private static readonly BigInteger Unit = BigInteger.Pow(10, 18);
    private static readonly BigInteger Million = 1_000_000 * Unit;

    private readonly FakeNode _node = new();

    /// <summary>Three positions, with the outermost ticks and ticks on both sides of a word's boundary.</summary>
    private readonly Dictionary<int, BigInteger> _nets = new()
    {
        [-887_220] = Million,
        [-15_420] = 2 * Million,
        [-15_360] = -2 * Million,
        [-60] = 4 * Million,
        [15_360] = -4 * Million,
        [887_220] = -Million,
    };

    public PoolImportTests() => _node
        .Define(Pool, "token0()", Token0).Define(Pool, "token1()", Token1)
        .DefineToken(Token0, "ABC", 18).DefineToken(Token1, "DAI", 18)
        .Define(Token0, "balanceOf(address)", 100 * Million)
        .Define(Token1, "balanceOf(address)", 100 * Million);

    private static PoolImporter V2 => new(PoolImporter.UniswapV2, Pool);

    private static PoolImporter V3 => new(PoolImporter.UniswapV3, Pool);

    public void Dispose() => _node.Dispose();

    [Fact]
    public async Task The_provenance_names_the_traded_tokens_and_their_addresses()
    {
        var files = ImportFiles.Format(await DefineV3().ImportAsync(V3));

        var pool = JsonNode.Parse(files[ImportFiles.Provenance])!["instances"]![0]!;
        Assert.Equal($"ABC DAI {Token0}", $"{pool["asset"]} {pool["quoteAsset"]} {pool["addresses"]!["ABC"]}");
    }

    [Fact]
    public async Task Every_tick_is_found_in_the_bitmap()
    {
        var result = await DefineV3().ImportAsync(V3);

        Assert.Equal(_nets.Select(net => $"{net.Key} {net.Value}"),
            result.GetRows("pool-ticks.csv").Select(row => string.Join(' ', row)));
        Assert.Equal("0.3 %", result.GetParameter("pool", "fee").Value);
    }

    [Fact]
    public async Task A_sale_within_the_current_range_follows_the_pools_liquidity()
    {
        var campaign = (await DefineV3().ImportAsync(V3)).LoadPool();

        Assert.Equal(5e6 * 997 / (5e6 + 997), campaign.Trade(isSale: true, 1000), 1e-6);
    }

    [Theory]
    [InlineData(-15_420, "2000000000000000000000000 is missing at or below the current tick 0, and 0 above")]
    [InlineData(15_360, " 0 is missing at or below the current tick 0, and -4000000000000000000000000 above")]
    public async Task A_missing_tick_fails_the_import_and_its_liquidity_is_named(int tick, string expected)
    {
        _nets.Remove(tick);

        Assert.Contains(expected, await DefineV3().FailAsync(V3, ImportFailure.InvalidData), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_position_around_the_price_fails_the_import_although_the_ticks_add_up_to_zero()
    {
        _nets.Remove(-60);
        _nets.Remove(15_360);

        await DefineV3().FailAsync(V3, ImportFailure.InvalidData);
    }

    [Fact]
    public async Task Negative_liquidity_fails_the_import()
    {
        (_nets[-15_420], _nets[-15_360]) = (_nets[-15_360], _nets[-15_420]);

        Assert.Contains("-15420", await DefineV3().FailAsync(V3, ImportFailure.InvalidData), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tickSpacing()", 0)]
    [InlineData("fee()", 1_000_000)]
    [InlineData("liquidity()", -1)]
    [InlineData("tickBitmap(int16)", -1)]
    [InlineData("ticks(int24)", 0)]
    [InlineData("slot0()", 1)]
    public async Task An_impossible_answer_fails_the_import(string function, int answer) =>
        await DefineV3().Define(Pool, function, answer, answer).FailAsync(V3, ImportFailure.InvalidData);

    [Fact]
    public async Task A_pool_with_narrow_ranges_gets_a_warning_that_the_crash_exhausts_it()
    {
        _nets.Clear();
        _nets.Add(-600, 5 * Million);
        _nets.Add(600, -5 * Million);
        var result = await DefineV3().ImportAsync(new PoolImporter(PoolImporter.UniswapV3, Pool) { QuotePrice = 1 });

        Assert.Contains("peg-market", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("token0", 3.0, "0.75 USD", "6000000 USD")]
    [InlineData("abc", 3.0, "0.75 USD", "6000000 USD")]
    [InlineData("0x0000000000000000000000000000000ABC000003", 0.5, "2 USD", "4000000 USD")]
    [InlineData(null, null, "4 USD", "8000000 USD")]
    public async Task The_quote_token_and_its_price_determine_the_dollar_values(
        string? quote, double? quotePrice, string spot, string liquidity)
    {
        var importer = new PoolImporter(PoolImporter.UniswapV2, Pool) { Quote = quote, QuotePrice = quotePrice };
        var result = await DefineV2().ImportAsync(importer);

        Assert.Contains($"spot: {spot},", result.Campaign, StringComparison.Ordinal);
        Assert.Equal(liquidity, result.GetParameter("pool", "liquidity").Value);
        Assert.Equal(Origin.Assumed, result.GetFact("quotePrice").Origin);
        Assert.NotEmpty(result.Warnings);
        result.LoadCampaign();
    }

    [Theory]
    [InlineData(null)]
    [InlineData("WETH")]
    [InlineData("USDC")]
    public async Task A_token_that_is_no_stablecoin_is_never_assumed_to_be_worth_a_dollar(string? quote)
    {
        var importer = new PoolImporter(PoolImporter.UniswapV2, Pool) { Quote = quote };
        DefineV2().DefineToken(Token1, "WETH", 18);
        var message = await _node.FailAsync(importer, ImportFailure.InvalidInput);

        Assert.Contains("--quote-price", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Symbols_as_bytes32_or_with_hostile_characters_leave_the_campaign_valid()
    {
        DefineV2().Define(Token1, "symbol()", _ => Encoding.ASCII.GetBytes("DAI".PadRight(32, '\0')))
            .DefineToken(Token0, "x\nlimits: []\u001b[2J", 18);
        var result = await _node.ImportAsync(V2);

        Assert.Single(result.LoadCampaign().Limits);
        Assert.All(ImportFiles.Format(result).Values, text => Assert.DoesNotContain('\u001b', text));
    }

    [Fact]
    public async Task A_balance_below_the_reserve_causes_a_warning()
    {
        var importer = new PoolImporter(PoolImporter.UniswapV2, Pool) { QuotePrice = 1 };
        var result = await DefineV2().Define(Token1, "balanceOf(address)", Million).ImportAsync(importer);

        Assert.Contains("4M DAI", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Other_contracts_and_pools_without_liquidity_are_rejected()
    {
        await _node.FailAsync(new PoolImporter(PoolImporter.UniswapV2, Token0), ImportFailure.InvalidInput);
        await DefineV2().FailAsync(V3, ImportFailure.InvalidInput);
        await _node.Define(Pool, "getReserves()", 0, 0, 0).FailAsync(V2, ImportFailure.InvalidInput);
        await _node.Define(Pool, "getReserves()", Unit, Unit, 0).FailAsync(V2, ImportFailure.InvalidInput);
        await DefineV2().Define(Pool, "stable()", 1).FailAsync(V2, ImportFailure.InvalidInput);
        await DefineV3().Define(Pool, "liquidity()", 0).FailAsync(V3, ImportFailure.InvalidInput);
    }

    private static int ToSigned(BigInteger word) => (int)(uint)(word & uint.MaxValue);

    private static byte[] GetTick(BigInteger net) => Words(BigInteger.Abs(net), net);

    private FakeNode DefineV2() => _node.Define(Pool, "getReserves()", Million, 4 * Million, 0);

    private FakeNode DefineV3()
    {
        _node.Define(Pool, "slot0()", BigInteger.One << 96, 0, 0, 1, 1, 0, 1)
            .Define(Pool, "liquidity()", 5 * Million)
            .Define(Pool, "tickSpacing()", Spacing)
            .Define(Pool, "fee()", 3000);
        return _node.Define(Pool, "tickBitmap(int16)", arguments => Words(GetBitmap(ToSigned(arguments[0]))))
            .Define(Pool, "ticks(int24)", arguments => GetTick(_nets.GetValueOrDefault(ToSigned(arguments[0]))));
    }

    private BigInteger GetBitmap(int word) => _nets.Keys.Select(tick => tick / Spacing - 256 * word)
        .Where(bit => bit is >= 0 and < 256).Aggregate(BigInteger.Zero, (bits, bit) => bits | (BigInteger.One << bit));
}
