namespace ScenarioGrid.Models.Parts.Options;

/// <summary>A scenario of a margin grid.</summary>
/// <param name="Move">Move of the price, as a share of it.</param>
/// <param name="Volatility">1 up, 0 unchanged, -1 down.</param>
/// <param name="Weight">Share of the loss that counts.</param>
public readonly record struct StressPoint(double Move, int Volatility, double Weight = 1);

/// <summary>How a grid moves the volatility: up by a share of itself, longer expiries less.</summary>
/// <param name="Up">Share of itself by which it rises, 30 days from expiry.</param>
/// <param name="Down">Share by which it falls.</param>
/// <param name="Least">Volatility that it rises to at least.</param>
/// <param name="Added">What is added or taken beside that, as a volatility.</param>
public readonly record struct VolatilityMove(double Up, double Down, double Least = 0, double Added = 0);

/// <summary>Margin by scenarios: what a portfolio loses in the worst of many moves of price and volatility.</summary>
/// <remarks>
/// <code>
/// profit_k = sum_e (v_ek - v_e)      v_ek: value of what it has of expiry e in scenario k, v_e its mark
/// sigma_k  = max(sigma (1 + up m), least) or sigma (1 - down m),   m = (30 / days)^0.3 below 30 days, ^0.13 above
/// margin   = max_k -weight_k profit_k
/// </code>
/// <para>Sources: Deribit, "Portfolio Margin" (support pages); CME SPAN, by L. McMillan,
/// "Options as a Strategic Investment". The grids follow their scenarios only, not their whole margin rules.</para>
/// </remarks>
/// <param name="points">The scenarios.</param>
/// <param name="move">How the volatility moves.</param>
public sealed class MarginGrid(StressPoint[] points, VolatilityMove move)
{
    private const int ExpiriesMax = 8;

    private readonly double[] _logs = [.. points.Select(p => LaneMath.Log(1 + p.Move))];
    private readonly (double Multiple, double Added, double Least)[] _shifts =
        new (double, double, double)[points.Length * ExpiriesMax];

    /// <summary>The scenarios.</summary>
    public IReadOnlyList<StressPoint> Points => points;

    /// <summary>Creates 16 scenarios after CME SPAN: thirds of the range with the volatility up and down by ten points,
    /// and twice the range, of which a third counts.</summary>
    public static MarginGrid Create16(double range, double shock = 0.5) => new(
    [
        .. Enumerable.Range(-3, 7).SelectMany(k => new[] { 1, -1 }.Select(v => new StressPoint(range * k / 3, v))),
        new(-2 * range, 0, 0.33), new(2 * range, 0, 0.33),
    ], new(0, 0, Added: 0.2 * shock));

    /// <summary>Creates 35 scenarios after Deribit: quarters of the range with the volatility up, unchanged and down,
    /// and far moves, of which range / move counts (assumed).</summary>
    public static MarginGrid Create35(double range, double shock = 0.5) => new(
    [
        .. Enumerable.Range(-4, 9).SelectMany(k => new[] { 1, 0, -1 }.Select(v => new StressPoint(range * k / 4, v))),
        .. Far(range, -0.66, -0.33, 0.5, 1, 2, 3, 4, 5),
    ], new(shock, 0.5 * shock, 0.5));

    /// <summary>Sets what depends on the time until each expiry: the same on all paths.</summary>
    public void Begin(OptionBook book)
    {
        for (var e = 0; e < book.Expiries; e++)
        {
            var (years, days) = (book.Years(e), Math.Max(book.Years(e) * 365, 1));
            var (root, scale) = (Math.Sqrt(years), LaneMath.Pow(30 / days, days < 30 ? 0.3 : 0.13));
            for (var s = 0; s < points.Length; s++)
            {
                _shifts[s * ExpiriesMax + e] = points[s].Volatility switch
                {
                    1 => (1 + move.Up * scale, move.Added * root, move.Least * root),
                    -1 => (Math.Max(1 - move.Down * scale, 0), -move.Added * root, 0),
                    _ => (1, 0, 0),
                };
            }
        }
    }

    /// <summary>Largest weighted loss, at least 0, of each portfolio of options and of tokens or perpetuals, at a price
    /// of the underlying. Each contract is priced once a scenario, for all of them.</summary>
    public void Scan(OptionBook book, int i, Vec price, double[][] options, ReadOnlySpan<Vec> tokens, Span<Vec> worst)
    {
        Span<Vec> profit = stackalloc Vec[worst.Length], value = stackalloc Vec[worst.Length];
        worst.Clear();
        for (var s = 0; s < points.Length; s++)
        {
            for (var k = 0; k < worst.Length; k++)
            {
                profit[k] = tokens[k] * price * points[s].Move;
            }

            for (var e = 0; e < book.Expiries; e++)
            {
                value.Clear();
                Value(book, i, price, options, s, e, value, profit);
                for (var k = 0; k < worst.Length; k++)
                {
                    profit[k] += value[k];
                }
            }

            for (var k = 0; k < worst.Length; k++)
            {
                worst[k] = Vec.Max(worst[k], -points[s].Weight * profit[k]);
            }
        }
    }

    /// <summary>Adds the value of an expiry in a scenario, and takes its mark from the profit.</summary>
    private void Value(OptionBook book, int i, Vec price, double[][] options, int scenario, int expiry,
        Span<Vec> value, Span<Vec> profit)
    {
        var moved = price * (1 + points[scenario].Move);
        var (multiple, added, least) = _shifts[scenario * ExpiriesMax + expiry];
        for (var c = expiry * book.Strikes; c < (expiry + 1) * book.Strikes; c++)
        {
            var deviation = Vec.Max(book.Deviation[c, i] * multiple + added, Math.Max(least, 1e-6));
            var now = book.ValueAt(c, i, moved, _logs[scenario], deviation);
            for (var k = 0; k < value.Length; k++)
            {
                value[k] += options[k][c] * now;
                profit[k] -= options[k][c] * book.Mark[c, i];
            }
        }
    }

    private static IEnumerable<StressPoint> Far(double weight, params double[] moves) =>
        moves.Select(x => new StressPoint(x, 1, Math.Min(weight / Math.Abs(x), 1)));
}
