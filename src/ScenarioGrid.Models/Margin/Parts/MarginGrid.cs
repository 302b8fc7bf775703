using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>
/// A scenario of a margin grid: one hypothetical move of price and volatility, not the scenario of a campaign.
/// </summary>
/// <param name="Move">Relative price move.</param>
/// <param name="Volatility">Direction of the volatility move: 1 up, 0 unchanged, -1 down.</param>
/// <param name="Weight">Share of the loss that counts.</param>
internal readonly record struct StressPoint(double Move, int Volatility, double Weight = 1);

/// <summary>Volatility shocks of a margin grid. Relative shocks are smaller for longer expiries.</summary>
/// <param name="Up">Relative increase in volatility for a 30-day expiry.</param>
/// <param name="Down">Relative decrease in volatility for a 30-day expiry.</param>
/// <param name="MinVolatility">Minimum volatility after an upward shock.</param>
/// <param name="Added">Absolute change in volatility, applied in addition to the relative one.</param>
internal readonly record struct VolatilityMove(double Up, double Down, double MinVolatility = 0, double Added = 0);

/// <summary>Scenario-based margin: the worst loss of a portfolio over a grid of price and volatility moves.</summary>
/// <remarks>
/// <para>
/// Volatility shocks are scaled by the days to expiry. Up, Down and MinVolatility are those of
/// <see cref="VolatilityMove"/>:
/// </para>
/// <code>
/// scale            = (30 / days)^0.3 below 30 days, and (30 / days)^0.13 above
/// volatility up    = max(volatility * (1 + Up * scale) + Added, MinVolatility)
/// volatility down  = volatility * (1 - Down * scale) - Added
/// loss             = mark value of the portfolio - its value in the scenario
/// margin           = maximum over all scenarios of Weight * loss
/// </code>
/// <para>
/// Sources: Deribit, "Portfolio Margin" (support pages); CME SPAN, as described in L. McMillan, "Options as a Strategic
/// Investment". The grids reproduce only their scenarios, not their complete margin rules.
/// </para>
/// </remarks>
/// <param name="points">The scenarios.</param>
/// <param name="move">The volatility shocks.</param>
internal sealed class MarginGrid(StressPoint[] points, VolatilityMove move)
{
    private const int MaxExpiries = 8;

    private readonly double[] _logMoves = [.. points.Select(p => LaneMath.Log(1 + p.Move))];
    private readonly StdDevShift[] _shifts = new StdDevShift[points.Length * MaxExpiries];

    /// <summary>The scenarios.</summary>
    public IReadOnlyList<StressPoint> Points => points;

    /// <summary>
    /// Creates 16 scenarios modelled on CME SPAN. The price moves in thirds of the range, with volatility up and down
    /// by an absolute amount. Two extreme moves of twice the range have a weight of one third.
    /// </summary>
    /// <param name="range">The largest relative price move of the regular scenarios.</param>
    /// <param name="shock">Volatility moves by 0.2 times this value, which is ten points at the default.</param>
    public static MarginGrid Create16(double range, double shock = 0.5)
    {
        StressPoint[] scenarios =
        [
            .. CreateRegularPoints(range, stepsPerSide: 3, volatilityDirections: [1, -1]),
            new(Move: -2 * range, Volatility: 0, Weight: 0.33),
            new(Move: 2 * range, Volatility: 0, Weight: 0.33),
        ];
        return new(scenarios, new VolatilityMove(Up: 0, Down: 0, Added: 0.2 * shock));
    }

    /// <summary>
    /// Creates 35 scenarios modelled on Deribit. The price moves in quarters of the range, with volatility up,
    /// unchanged and down. Extreme moves have the weight range / move (assumed).
    /// </summary>
    /// <param name="range">The largest relative price move of the regular scenarios.</param>
    /// <param name="shock">The relative rise of volatility for a 30-day expiry. The fall is half as large.</param>
    public static MarginGrid Create35(double range, double shock = 0.5)
    {
        StressPoint[] scenarios =
        [
            .. CreateRegularPoints(range, stepsPerSide: 4, volatilityDirections: [1, 0, -1]),
            .. CreateExtremePoints(range, moves: [-0.66, -0.33, 0.5, 1, 2, 3, 4, 5]),
        ];
        return new(scenarios, new VolatilityMove(Up: shock, Down: 0.5 * shock, MinVolatility: 0.5));
    }

    /// <summary>Precomputes the volatility shifts for each expiry. They are the same on all paths.</summary>
    public void Begin(OptionBook book)
    {
        for (var e = 0; e < book.Expiries; e++)
        {
            var years = book.YearsToExpiry(e);
            var days = Math.Max(book.YearsToExpiry(e) * 365, 1);
            var sqrtYears = Math.Sqrt(years);
            var scale = LaneMath.Pow(30 / days, days < 30 ? 0.3 : 0.13);
            for (var s = 0; s < points.Length; s++)
            {
                _shifts[s * MaxExpiries + e] = points[s].Volatility switch
                {
                    1 => new StdDevShift(1 + move.Up * scale, move.Added * sqrtYears, move.MinVolatility * sqrtYears),
                    -1 => new StdDevShift(Math.Max(1 - move.Down * scale, 0), -move.Added * sqrtYears, 0),
                    _ => new StdDevShift(1, 0, 0),
                };
            }
        }
    }

    /// <summary>
    /// Computes the largest weighted loss, floored at 0, of each portfolio of options and tokens or perpetuals. Each
    /// contract is priced once per scenario for all portfolios.
    /// </summary>
    public void ComputeWorstLosses(
        OptionBook book, int i, Vec price, double[][] options, ReadOnlySpan<Vec> tokens, Span<Vec> worst)
    {
        Span<Vec> profit = stackalloc Vec[worst.Length];
        Span<Vec> values = stackalloc Vec[book.Strikes];
        Span<Vec> marked = stackalloc Vec[worst.Length];
        worst.Clear();
        marked.Clear();
        for (var e = 0; e < book.Expiries; e++)
        {
            for (var strike = 0; strike < values.Length; strike++)
            {
                values[strike] = book.Mark[e * book.Strikes + strike, i];
            }

            AddValues(options, e * book.Strikes, values, marked);
        }

        for (var s = 0; s < points.Length; s++)
        {
            for (var portfolio = 0; portfolio < worst.Length; portfolio++)
            {
                profit[portfolio] = tokens[portfolio] * price * points[s].Move - marked[portfolio];
            }

            for (var e = 0; e < book.Expiries; e++)
            {
                ValueExpiry(book, i, price, s, e, values);
                AddValues(options, e * book.Strikes, values, profit);
            }

            for (var portfolio = 0; portfolio < worst.Length; portfolio++)
            {
                worst[portfolio] = Vec.Max(worst[portfolio], -points[s].Weight * profit[portfolio]);
            }
        }
    }

    /// <summary>Writes the value of each contract of one expiry in a scenario.</summary>
    private void ValueExpiry(OptionBook book, int i, Vec price, int scenario, int expiry, Span<Vec> values)
    {
        var movedPrice = price * (1 + points[scenario].Move);
        var (multiple, added, floor) = _shifts[scenario * MaxExpiries + expiry];
        Vec minStdDev = Math.Max(floor, 1e-6);
        for (var strike = 0; strike < values.Length; strike++)
        {
            var contract = expiry * book.Strikes + strike;
            var stdDev = Vec.Max(book.StdDev[contract, i] * multiple + added, minStdDev);
            values[strike] = book.ValueAt(contract, i, movedPrice, _logMoves[scenario], stdDev);
        }
    }

    /// <summary>Adds the value of each portfolio's contracts of one expiry, given the value of each contract.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void AddValues(double[][] options, int firstContract, ReadOnlySpan<Vec> values, Span<Vec> totals)
    {
        for (var portfolio = 0; portfolio < totals.Length; portfolio++)
        {
            var held = options[portfolio].AsSpan(firstContract, values.Length);
            var value = Vec.Zero;
            for (var strike = 0; strike < held.Length; strike++)
            {
                value = Vec.Fma(held[strike], values[strike], value);
            }

            totals[portfolio] += value;
        }
    }

    private static IEnumerable<StressPoint> CreateRegularPoints(
        double range, int stepsPerSide, int[] volatilityDirections) =>
        from step in Enumerable.Range(-stepsPerSide, 2 * stepsPerSide + 1)
        from direction in volatilityDirections
        select new StressPoint(range * step / stepsPerSide, direction);

    private static IEnumerable<StressPoint> CreateExtremePoints(double range, double[] moves) =>
        moves.Select(size => new StressPoint(size, Volatility: 1, Weight: Math.Min(range / Math.Abs(size), 1)));

    /// <summary>Shift of the standard deviation to expiry: max(stdDev * Multiple + Added, Floor).</summary>
    private readonly record struct StdDevShift(double Multiple, double Added, double Floor);
}
