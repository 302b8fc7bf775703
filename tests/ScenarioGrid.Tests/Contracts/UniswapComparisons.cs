using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Venues;
using ScenarioGrid.Testing;
using ScenarioGrid.Tests.Engine.Inputs.DataFormats;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>Compares the pools and twap-oracle with the recordings of Uniswap v2 and v3.</summary>
internal static class UniswapComparisons
{
    private const string NoOtherTraders = "arbitrage: false, turnover: 0 /yr, liquiditySpeed: 0 /yr";

    private static readonly V2Recording V2 = Recordings.Read<V2Recording>("uniswap-v2");
    private static readonly V3Recording V3 = Recordings.Read<V3Recording>("uniswap-v3");

    public static void CompareV2Swaps(Comparison comparison)
    {
        using var folder = new MarketDataFolder();
        var campaign = folder.Bind(Invariant(
            $"kind: constant-product-venue, {NoOtherTraders}, fee: {V2.Fee}, liquidity: {2 * V2.QuoteReserve} USD"));
        foreach (var swap in V2.Swaps)
        {
            CompareSwap(comparison, campaign, V2.QuoteReserve / V2.BaseReserve, swap, outputUnit: 0);
        }
    }

    public static void CompareV3Swaps(Comparison comparison)
    {
        foreach (var pool in V3.Pools)
        {
            using var folder = new MarketDataFolder { Spot = pool.Price };
            folder.Write(pool.Ticks.Select(t => Invariant($"{t.Tick},{t.LiquidityNet}")).Prepend("tick,liquidity_net"));
            var ticks = Invariant($"base: {pool.Base}, decimals0: {pool.Decimals0}, decimals1: {pool.Decimals1}, ")
                + $"sqrtPriceX96: {pool.SqrtPriceX96}, quotePrice: 1 USD, file: data.csv";
            var campaign = folder.Bind(Invariant(
                $"kind: concentrated-liquidity-venue, {NoOtherTraders}, fee: {pool.Fee}, ticks: {{{ticks}}}"));
            foreach (var swap in pool.Swaps)
            {
                var outputDecimals = swap.SellsBase == (pool.Base == "token0") ? pool.Decimals1 : pool.Decimals0;
                CompareSwap(comparison, campaign, pool.Price, swap, Math.Pow(10, -outputDecimals));
            }
        }
    }

    /// <summary>Compares a manipulator's swap without a price limit, and the 10-minute mean a block later.</summary>
    public static void CompareEmptyingSwaps(Comparison comparison)
    {
        var logTick = Math.Log(1.0001);
        foreach (var swap in V3.EmptyingSwaps)
        {
            using var folder = new MarketDataFolder { Spot = 1 };
            folder.Write(
                "tick,liquidity_net", $"-{swap.EdgeTick},{swap.Liquidity}", $"{swap.EdgeTick},-{swap.Liquidity}");
            var campaign = folder.Bind($"kind: concentrated-liquidity-venue, {NoOtherTraders}, fee: 5 bps, "
                + "ticks: {file: data.csv, base: token0, decimals0: 6, decimals1: 6, quotePrice: 1 USD, "
                + "sqrtPriceX96: 79228162514264337593543950336}");
            var venue = MarketDataFolder.Create<ConcentratedLiquidityVenue>(campaign);
            var ports = venue.VenuePorts;
            var closing = venue.LiquidityPool.ClosingSwap;
            var pool = new Harness(venue).Set(ports.MarketPrice, 1).Start();
            pool.Set(swap.SellsBase ? closing.ClosingSell : closing.ClosingBuy, 5e6);
            pool.Set(closing.ClosingMove, swap.SellsBase ? -1000 : 1000).Step();

            var oracle = new TwapOracle(new() { Window = new(600), Cadence = new(12) });
            var spot = oracle.PoolObservations.VenueSpot;
            new Harness(oracle).Set(spot, 1).Start().Set(spot, ports.Spot.Span[0]).Step();

            comparison.Add(swap, "input", swap.AmountIn, ports.SoldBase.Span[0] + ports.SpentQuote.Span[0]);
            comparison.Add(swap, "output", swap.AmountOut, ports.Proceeds.Span[0] + ports.BoughtBase.Span[0]);
            comparison.Add(swap, "closing tick", swap.ClosingTick, Math.Log(ports.Spot.Span[0]) / logTick);
            comparison.Add(swap, "mean tick", swap.MeanTick, Math.Log(oracle.OracleAnswer.Price.Span[0]) / logTick);
        }
    }

    public static void CompareV2Twap(Comparison comparison) => CompareTwap(
        comparison, V2.Twap, new() { Mean = TwapOracle.Average.Arithmetic, Cadence = new(V2.Twap.BlockSeconds) });

    public static void CompareV3Twap(Comparison comparison) =>
        CompareTwap(comparison, V3.Twap, new() { WholeTicks = true, Cadence = new(V3.Twap.BlockSeconds) });

    /// <summary>Compares an oracle that samples once a minute and does not round to price ticks.</summary>
    public static void CompareV3TwapWithDefaults(Comparison comparison) => CompareTwap(comparison, V3.Twap, new());

    private static void CompareSwap(
        Comparison comparison, Campaign campaign, double price, Swap swap, double outputUnit)
    {
        var venue = MarketDataFolder.Create<Venue>(campaign);
        var ports = venue.VenuePorts;
        var harness = new Harness(venue).Set(ports.MarketPrice, price).Start();
        harness.Set(swap.SellsBase ? ports.Sell : ports.Buy, swap.AmountIn).Step();

        var amountIn = swap.SellsBase ? ports.SoldBase.Span[0] : ports.SpentQuote.Span[0];
        var amountOut = swap.SellsBase ? ports.Proceeds.Span[0] : ports.BoughtBase.Span[0];
        comparison.Add(swap, "input", swap.Answer.AmountIn, amountIn);
        comparison.Add(swap, "output", swap.Answer.AmountOut, amountOut, rounding: outputUnit);
        if (swap.Answer.Spot is { } spot)
        {
            comparison.Add(swap, "spot price", spot, ports.Spot.Span[0]);
        }
    }

    private static void CompareTwap(Comparison comparison, Twap twap, TwapOracle.Parameters parameters)
    {
        var oracle = new TwapOracle(parameters with { Window = new(twap.WindowSeconds) });
        var spot = oracle.PoolObservations.VenueSpot;
        var harness = new Harness(oracle, seconds: twap.BlockSeconds).Set(spot, twap.InitialSpot).Start();
        foreach (var block in twap.Blocks)
        {
            harness.Set(spot, block.Spot).Step();
            if (block.Mean is { } mean)
            {
                comparison.Add(block, "mean price", mean, oracle.OracleAnswer.Price.Span[0]);
            }
        }
    }

    private sealed record V2Recording(double Fee, double BaseReserve, double QuoteReserve, Swap[] Swaps, Twap Twap);

    private sealed record V3Recording(V3Pool[] Pools, Twap Twap, EmptyingSwap[] EmptyingSwaps);

    private sealed record EmptyingSwap(
        bool SellsBase, int EdgeTick, string Liquidity, double AmountIn, double AmountOut, int ClosingTick,
        double MeanTick);

    private sealed record V3Pool(
        string Base, int Decimals0, int Decimals1, int Price, double Fee, string SqrtPriceX96, V3Tick[] Ticks,
        Swap[] Swaps);

    private sealed record V3Tick(int Tick, string LiquidityNet);

    private sealed record Swap(bool SellsBase, double AmountIn, SwapResult Answer);

    private sealed record SwapResult(double AmountIn, double AmountOut, double? Spot);

    private sealed record Twap(double BlockSeconds, double WindowSeconds, double InitialSpot, TwapBlock[] Blocks);

    private sealed record TwapBlock(double Spot, double? Mean);
}
