using System.Globalization;
using System.Numerics;
using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of a pool's key <c>ticks</c>: the initialised ticks of a Uniswap v3 or v4 pool.</summary>
/// <remarks>The table holds the dollar price of the base token, the edges and the liquidity between them.</remarks>
internal sealed class PoolTicksFormat : IDataFormat
{
    private const int MaxTick = 887_272;
    private const int MaxTickCount = 100_000;
    private const int MaxDecimals = 36;

    /// <summary>The number of characters that suffices for any signed integer of 160 bits.</summary>
    private const int MaxDigits = 50;

    private static readonly double LogRootPerTick = 0.5 * LaneMath.Log1p(1e-4);
    private static readonly NumberTable Encoding = new("pool-ticks 1", 2 * MaxTickCount);

    private static readonly DataKey Base = new("base", "the token that the venue's market prices", "token0", "token1");
    private static readonly DataKey Decimals0 = new("decimals0", "the decimals of token0");
    private static readonly DataKey Decimals1 = new("decimals1", "the decimals of token1");
    private static readonly DataKey CurrentTick = new("tick", "the pool's current tick");
    private static readonly DataKey SqrtPrice = new("sqrtPriceX96", "the pool's current price as in slot0");
    private static readonly DataKey QuotePrice = new("quotePrice", "the price of the other token, such as 1 USD");
    private static readonly DataKey Active = new("activeLiquidity", "the result of the pool's liquidity(), as a check");
    private static readonly DataKey[] Keys = [Base, Decimals0, Decimals1, CurrentTick, SqrtPrice, QuotePrice, Active];

    private static readonly FileColumn TickColumn = new("tick", "tickIdx", "tickIndex");
    private static readonly FileColumn NetColumn = new("liquidity_net");

    public Type DataType => typeof(PoolTicks);

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        var keys = new DataFileKeys(node, Keys, problems);
        var state = ReadState(keys);
        using var file = keys.Open(folders, [TickColumn, NetColumn], "liquidity_gross");
        if (state is null || file is null || ReadTicks(file, keys) is not { } ticks || !CheckActive(ticks, state, keys))
        {
            return null;
        }

        var values = Convert(ticks, state);
        try
        {
            ToTicks(values);
        }
        catch (ArgumentException e)
        {
            keys.Error("POOL_VALUE", $"{file.Name}: {e.Message}; check base, the decimals and quotePrice");
            return null;
        }

        return new ImportedData(Encoding.Encode(values), [$"{ticks.Count} ticks, read from {file.Name}"]);
    }

    public IInputData Decode(Table table) => Encoding.Decode(table, ToTicks);

    public DataSummary Describe(Table table)
    {
        var (price, ticks) = Encoding.Decode(table, values => (values[0], ToTicks(values)));
        return new DataSummary("ticks of a pool",
        [
            new("ticks", "initialised ticks", ticks.Edges.Length, Count.Info),
            new("price", "price of the base token", price, UsdPerToken.Info),
            new("value", "value of both reserves", ticks.Value, Usd.Info),
            new("depthAt2Percent", "depth down to -2 %", QuoteDownTo(ticks, 0.98), Usd.Info),
            new("depthAt10Percent", "depth down to -10 %", QuoteDownTo(ticks, 0.9), Usd.Info),
        ]);
    }

    public JsonObject CreateSchema() => DataFileKeys.CreateSchema(Keys);

    private static PoolTicks ToTicks(double[] values)
    {
        var edgeCount = values.Length / 2;
        var ticks = new PoolTicks(values.AsSpan(1, edgeCount), values.AsSpan(1 + edgeCount)) { BasePrice = values[0] };
        if (ticks.Value is < PoolTicks.MinValue or > PoolTicks.MaxValue || !double.IsFinite(values[0]))
        {
            throw new ArgumentException($"the pool is worth {QuantityFormat.Text(ticks.Value, Usd.Info)} at a price of "
                + $"{QuantityFormat.Text(values[0], Usd.Info)}, but the allowed value is 1000 USD to 100B USD");
        }

        return ticks;
    }

    private static double QuoteDownTo(PoolTicks ticks, double priceRatio)
    {
        var low = Math.Sqrt(priceRatio);
        var quote = 0.0;
        for (var range = 0; range < ticks.Liquidity.Length; range++)
        {
            var width = Math.Clamp(ticks.Edges[range + 1], low, 1) - Math.Clamp(ticks.Edges[range], low, 1);
            quote += ticks.Liquidity[range] * width;
        }

        return quote;
    }

    private static BigInteger? ParseInteger(string text) => text.Length <= MaxDigits
        && BigInteger.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value)
        ? value
        : null;

    private static BigInteger? ReadPositiveInteger(DataFileKeys keys, DataKey key)
    {
        if (keys.Text(key) is not { } text)
        {
            return null;
        }

        if (ParseInteger(text) is { Sign: > 0 } value)
        {
            return value;
        }

        keys.Error(key, "NUMBER_FORMAT", $"{key.Name} takes a positive integer with all of its digits");
        return null;
    }

    private static PoolState? ReadState(DataFileKeys keys)
    {
        keys.Require(Base, Decimals0, Decimals1, QuotePrice, keys.Has(SqrtPrice) ? SqrtPrice : CurrentTick);
        var isToken0 = keys.Text(Base) == "token0";
        var unit0 = (double)BigInteger.Pow(10, keys.Integer(Decimals0, 0, MaxDecimals) ?? 0);
        var unit1 = (double)BigInteger.Pow(10, keys.Integer(Decimals1, 0, MaxDecimals) ?? 0);
        var quotePrice = keys.Positive(QuotePrice, UsdPerToken.Info) ?? 0;
        var tick = keys.Integer(CurrentTick, -MaxTick, MaxTick);
        var sqrtPrice = ReadPositiveInteger(keys, SqrtPrice);
        var active = ReadPositiveInteger(keys, Active);
        if (keys.HasErrors)
        {
            return null;
        }

        // The price lies anywhere within the current tick, so its middle is the best estimate.
        var position = sqrtPrice is { } x96 ? LaneMath.Log(Math.ScaleB((double)x96, -96)) / LogRootPerTick : tick + 0.5;
        var positionTick = (int)Math.Floor(position!.Value);
        if (Math.Abs(positionTick - (tick ?? positionTick)) > 1)
        {
            keys.Error(CurrentTick, "POOL_STATE", FormattableString.Invariant(
                $"tick is {tick}, but sqrtPriceX96 lies in tick {positionTick}; take both from the same block"));
            return null;
        }

        return new PoolState(tick ?? positionTick, position.Value, isToken0, active)
        {
            BaseUnit = isToken0 ? unit0 : unit1,
            DollarsPerQuoteUnit = quotePrice / (isToken0 ? unit1 : unit0),
        };
    }

    /// <summary>Reads the ticks in ascending order. Returns null after reporting an error.</summary>
    private static List<InitialisedTick>? ReadTicks(ColumnFile file, DataFileKeys keys)
    {
        var rows = new SortedDictionary<int, (int Line, BigInteger Net)>();
        while (rows.Count <= MaxTickCount && file.Read())
        {
            var tick = ParseInteger(file.Text(TickColumn));
            if (tick is null || BigInteger.Abs(tick.Value) > MaxTick)
            {
                file.Invalid(TickColumn, "OUT_OF_RANGE", $"write an integer from {-MaxTick} to {MaxTick}");
            }
            else if (ParseInteger(file.Text(NetColumn)) is not { } net || net.GetBitLength() > 127)
            {
                file.Invalid(NetColumn, "NOT_A_NUMBER", "write a 128-bit integer as text, with all of its digits");
            }
            else if (!rows.TryAdd((int)tick.Value, (file.Line, net)))
            {
                var firstLine = rows[(int)tick.Value].Line;
                file.Invalid(TickColumn, "DUPLICATE_ROW", $"line {firstLine} has the same tick, so keep only one");
            }
        }

        if (rows.Count > MaxTickCount)
        {
            file.Error(null, "TOO_MANY_ROWS", $"the file has more than {MaxTickCount} ticks");
        }

        var ticks = new List<InitialisedTick>();
        BigInteger liquidity = 0;
        foreach (var (tick, row) in rows)
        {
            liquidity += row.Net;
            ticks.Add(new InitialisedTick(tick, row.Line, liquidity));
        }

        return !keys.HasErrors && CheckSums(ticks, file.Name, keys.Problems) ? ticks : null;
    }

    private static bool CheckSums(List<InitialisedTick> ticks, string file, DiagnosticBag problems)
    {
        const string Advice = "export all initialised ticks of the pool at one block, without rounding";
        if (ticks.Find(tick => tick.LiquidityAbove < 0) is { } negative)
        {
            problems.Add(file, negative.Line, 1, "NEGATIVE_LIQUIDITY", FormattableString.Invariant(
                $"liquidity_net sums to {negative.LiquidityAbove}, below 0, up to this tick; {Advice}"));
            return false;
        }

        if (!ticks[^1].LiquidityAbove.IsZero)
        {
            problems.Add(file, ticks[^1].Line, 1, "LIQUIDITY_SUM", FormattableString.Invariant(
                $"liquidity_net sums to {ticks[^1].LiquidityAbove} over all ticks instead of 0; {Advice}"));
        }

        return ticks[^1].LiquidityAbove.IsZero;
    }

    private static bool CheckActive(List<InitialisedTick> ticks, PoolState state, DataFileKeys keys)
    {
        var active = ticks.FindLast(tick => tick.Tick <= state.Tick)?.LiquidityAbove ?? 0;
        if (active.IsZero)
        {
            keys.Error(CurrentTick, "POOL_STATE", FormattableString.Invariant(
                $"the pool has no liquidity at its current tick {state.Tick}; check the tick and its sign"));
        }
        else if (state.ActiveLiquidity is { } expected && expected != active)
        {
            keys.Error(Active, "POOL_STATE", FormattableString.Invariant(
                $"liquidity_net sums to {active} up to the current tick; take the file and keys from the same block"));
        }

        return !keys.HasErrors;
    }

    /// <summary>Converts the ticks to the content of a table.</summary>
    private static double[] Convert(List<InitialisedTick> ticks, PoolState state)
    {
        // A tick gives the price of token0 in token1. If token1 is the base, the prices are the inverses.
        var step = state.IsBaseToken0 ? LogRootPerTick : -LogRootPerTick;
        var root = LaneMath.Exp(step * state.Position);
        var edges = ticks.ConvertAll(tick => LaneMath.Exp(step * (tick.Tick - state.Position)));
        var liquidity = ticks[..^1].ConvertAll(tick => (double)tick.LiquidityAbove * root * state.DollarsPerQuoteUnit);
        if (!state.IsBaseToken0)
        {
            edges.Reverse();
            liquidity.Reverse();
        }

        return [root * root * state.BaseUnit * state.DollarsPerQuoteUnit, .. edges, .. liquidity];
    }

    private sealed record InitialisedTick(int Tick, int Line, BigInteger LiquidityAbove);

    /// <summary>The state of a pool apart from its ticks.</summary>
    /// <param name="Tick">The current tick.</param>
    /// <param name="Position">The current price as a fractional tick.</param>
    /// <param name="IsBaseToken0">True if token0 is the base token.</param>
    /// <param name="ActiveLiquidity">The liquidity that the pool reports for the current tick, if it is known.</param>
    private sealed record PoolState(int Tick, double Position, bool IsBaseToken0, BigInteger? ActiveLiquidity)
    {
        /// <summary>The number of smallest units in one base token.</summary>
        public double BaseUnit { get; init; }

        /// <summary>The dollar value of the smallest unit of the quote token.</summary>
        public double DollarsPerQuoteUnit { get; init; }
    }
}
