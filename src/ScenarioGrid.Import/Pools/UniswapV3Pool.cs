using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Import.Pools;

/// <summary>The price and the initialised ticks of a Uniswap v3 pool.</summary>
/// <remarks>Source: Uniswap v3-core, UniswapV3Pool.sol, TickBitmap.sol and SqrtPriceMath.sol.</remarks>
internal sealed class UniswapV3Pool : ImportedPool
{
    private const int MaxTick = 887_272;
    private const int MaxTickSpacing = 16_383;

    /// <summary>The number of rows that a venue accepts.</summary>
    private const int MaxTickCount = 100_000;

    /// <summary>The highest fee that a venue accepts, in millionths.</summary>
    private const int MaxFee = 100_000;

    private const int FeeDecimals = 6;
    private const int WordShift = 8;
    private const int TicksPerWord = 1 << WordShift;
    private const int LiquidityBits = 128;
    private const int SqrtPriceBits = 160;
    private const int SqrtPriceFractionBits = 96;

    private static readonly double LogRootPerTick = 0.5 * LaneMath.Log1p(1e-4);

    private readonly PoolState _state;
    private readonly InitialisedTick[] _ticks;

    private UniswapV3Pool(Address address, PoolToken first, PoolToken second, PoolState state, InitialisedTick[] ticks)
        : base(address, first, second)
    {
        _state = state;
        _ticks = ticks;
    }

    public override bool AcceptsQuoteMarket => true;

    protected override double Price0 => _state.Root * _state.Root * Token1.ToTokens(1) / Token0.ToTokens(1);

    public static async Task<UniswapV3Pool> ReadAsync(
        ChainReader chain, Address address, PoolToken first, PoolToken second)
    {
        var state = await ReadStateAsync(chain, address);
        var indexes = await FindTicksAsync(chain, address, state.TickSpacing);
        var results = await chain.CallAsync(
            indexes.Select(index => new ContractCall(address, "ticks(int24)", index)), "reading the ticks");
        InitialisedTick[] ticks = [.. indexes.Zip(results, ToTick)];
        if (FindImbalance(ticks, state) is { } imbalance)
        {
            throw new ImportException(ImportFailure.InvalidData, $"the {ticks.Length} ticks of the pool {address} are "
                + $"incomplete: {imbalance}; nothing was written, so try again or use another provider");
        }

        return new UniswapV3Pool(address, first, second, state, ticks);
    }

    public override double GetReserve(Erc20Token token, double fall = 0)
    {
        // With s the square root of the price, a range holds L * (change of s) of token1 below the price, and
        // L * (change of 1 / s) of token0 above it.
        var direction = token == Token1 ? 1 : -1;
        var limit = (token == Token1 ? _state.Root : 1 / _state.Root) * Math.Sqrt(1 - fall);
        double GetEdge(int row) => Math.Min(LaneMath.Exp(direction * LogRootPerTick * _ticks[row].Index), limit);

        var units = 0.0;
        BigInteger liquidity = 0;
        for (var row = 0; row + 1 < _ticks.Length; row++)
        {
            liquidity += _ticks[row].Net;
            units += (double)liquidity * Math.Abs(GetEdge(row + 1) - GetEdge(row));
        }

        return units * token.ToTokens(1);
    }

    protected override void AddVenue(ImportResult result, string name, Erc20Token baseToken, double quotePrice)
    {
        var file = $"{name}-ticks.csv";
        result.AddTable(file, ["tick,liquidity_net", .. _ticks.Select(tick => $"{tick.Index},{tick.Net}")])
            .Read("tick", "an initialised tick", "tickBitmap()")
            .Read("liquidity_net", "the change of liquidity when the price rises through the tick", "ticks()");
        string[] keys =
        [
            $"file: {file}", $"base: {(baseToken == Token0 ? "token0" : "token1")}",
            $"decimals0: {Token0.Decimals}", $"decimals1: {Token1.Decimals}",
            $"tick: {_state.Tick}", $"sqrtPriceX96: {_state.SqrtPriceX96}", $"activeLiquidity: {_state.Liquidity}",
            $"quotePrice: {ValueText.Exact(quotePrice)} USD",
        ];
        var source = $"slot0(), liquidity() and ticks() of {Address}, except for quotePrice";
        result.AddInstance(name, "concentrated-liquidity-venue")
            .Read("fee", ValueText.Percent(_state.Fee, FeeDecimals), "fee()")
            .Read("ticks", $"{{{string.Join(", ", keys)}}}", source);
        result.Facts.Read($"{name}.tickSpacing", $"{_state.TickSpacing}", "tickSpacing()")
            .Read($"{name}.observationCardinality", $"{_state.Cardinality}", "slot0()");
        result.AddCheck($"The net liquidity of the {_ticks.Length} ticks of {Address} adds up to exactly 0, and up to "
            + "the current tick to exactly liquidity().");
    }

    private static async Task<PoolState> ReadStateAsync(ChainReader chain, Address address)
    {
        var results = await chain.CallEachAsync(address, "slot0()", "liquidity()", "tickSpacing()", "fee()");
        var slot0 = results[0];
        var state = new PoolState(slot0.GetUnsigned(0, SqrtPriceBits), (int)slot0.GetInteger(1, -MaxTick, MaxTick))
        {
            Cardinality = (int)slot0.GetInteger(3, 0, ushort.MaxValue),
            Liquidity = results[1].GetUnsigned(0, LiquidityBits),
            TickSpacing = (int)results[2].GetInteger(0, 1, MaxTickSpacing),
            Fee = (int)results[3].GetInteger(0, 0, MaxFee),
        };
        if (state.Liquidity.IsZero || state.SqrtPriceX96.IsZero)
        {
            throw new ImportException(ImportFailure.InvalidInput, $"the pool {address} has no liquidity at its price "
                + $"on {chain.Block}; choose another pool or block");
        }

        // After a fall to the exact price of a tick, the pool stores the tick below it.
        var position = LaneMath.Log(state.Root) / LogRootPerTick;
        return Math.Abs(Math.Floor(position) - state.Tick) <= 1
            ? state
            : throw slot0.Invalid("a price that does not lie in the current tick");
    }

    /// <summary>Returns the initialised ticks in ascending order, from every word of the pool's bitmap.</summary>
    private static async Task<List<int>> FindTicksAsync(ChainReader chain, Address address, int spacing)
    {
        // The shift rounds down, as in the contract.
        var firstWord = (-MaxTick / spacing) >> WordShift;
        var lastWord = (MaxTick / spacing) >> WordShift;
        var calls = Enumerable.Range(firstWord, lastWord - firstWord + 1)
            .Select(word => new ContractCall(address, "tickBitmap(int16)", word));
        var ticks = new List<int>();
        foreach (var (offset, result) in (await chain.CallAsync(calls, "reading the bitmap of ticks")).Index())
        {
            for (var bits = result.GetUnsigned(); !bits.IsZero; bits &= bits - 1)
            {
                var tick = ((firstWord + offset) * TicksPerWord + (int)BigInteger.TrailingZeroCount(bits)) * spacing;
                ticks.Add(Math.Abs(tick) <= MaxTick ? tick : throw result.Invalid($"the impossible tick {tick}"));
            }

            if (ticks.Count > MaxTickCount)
            {
                throw result.Invalid($"more than {MaxTickCount} initialised ticks");
            }
        }

        return ticks;
    }

    private static InitialisedTick ToTick(int index, CallResult result)
    {
        var gross = result.GetUnsigned(0, LiquidityBits);
        var net = result.GetSigned(1, LiquidityBits);
        return gross.IsZero || BigInteger.Abs(net) > gross
            ? throw result.Invalid($"no valid liquidity for tick {index}, which the bitmap marks as initialised")
            : new InitialisedTick(index, net);
    }

    /// <summary>Describes the liquidity that is missing, or returns null if the ticks add up.</summary>
    private static string? FindImbalance(InitialisedTick[] ticks, PoolState state)
    {
        BigInteger total = 0;
        BigInteger active = 0;
        int? firstNegative = null;
        foreach (var tick in ticks)
        {
            total += tick.Net;
            active += tick.Index <= state.Tick ? tick.Net : 0;
            firstNegative ??= total.Sign < 0 ? tick.Index : null;
        }

        var missingBelow = state.Liquidity - active;
        var missingAbove = -total - missingBelow;
        if (!missingBelow.IsZero || !missingAbove.IsZero)
        {
            return $"a net liquidity of {missingBelow} is missing at or below the current tick {state.Tick}, and "
                + $"{missingAbove} above it, given that liquidity() is {state.Liquidity}";
        }

        return firstNegative is null ? null : $"their net liquidity adds up to less than 0 at tick {firstNegative}";
    }

    private sealed record InitialisedTick(int Index, BigInteger Net);

    private sealed record PoolState(BigInteger SqrtPriceX96, int Tick)
    {
        public BigInteger Liquidity { get; init; }

        public int TickSpacing { get; init; }

        public int Fee { get; init; }

        public int Cardinality { get; init; }

        /// <summary>The square root of the price of token0 in token1, both in base units.</summary>
        public double Root => Math.ScaleB((double)SqrtPriceX96, -SqrtPriceFractionBits);
    }
}
