namespace ScenarioGrid.Models.Parts.Options;

/// <summary>How an exchange of options takes margin.</summary>
public enum MarginModel
{
    /// <summary>Every leg on its own, and options and perpetuals on two accounts.</summary>
    Isolated,

    /// <summary>All legs of an owner on one account, where a spread needs no more than it can lose.</summary>
    Cross,

    /// <summary>The worst of 16 scenarios.</summary>
    Span,

    /// <summary>The worst of 35 scenarios.</summary>
    Deribit,

    /// <summary>The worst of 31 scenarios, gains discounted.</summary>
    Derive,
}

/// <summary>Parameters of <see cref="OptionMargin"/>.</summary>
public sealed record OptionMarginParameters : PartParameters
{
    /// <summary>How margin is taken.</summary>
    public MarginModel MarginModel { get; init; } = MarginModel.Derive;

    /// <summary>Largest move of the price in the core of a grid (Deribit 16 %, Derive 18 %).</summary>
    [Bounds(0.01, 0.45)] public Quantity<Fraction> PriceRange { get; init; } = new(0.18);

    /// <summary>Share of itself by which a grid lets the volatility rise, 30 days from expiry (Deribit and Derive 50
    /// %); SPAN adds a fifth of it as a volatility.</summary>
    [Bounds(0, 1.5)] public Quantity<Fraction> VolatilityShock { get; init; } = new(0.5);

    /// <summary>What liquidators leave an account with above its maintenance margin, over that margin (Derive, 15
    /// %).</summary>
    [Bounds(0.01, 5)] public Quantity<Fraction> LiquidationBuffer { get; init; } = new(0.15);
}

/// <summary>Margin that opens a portfolio of options and perpetuals, and below which it is liquidated.</summary>
/// <remarks>
/// <code>
/// standard   initial = that of the options by <see cref="StandardMargin"/> + 10 % P a perpetual, maintenance 6.5 %
/// by grid    initial = worst loss + 0.5 % P a short option + 2 % P a perpetual
///            maintenance = 0.8 worst loss + 0.3 % and 1.5 %
/// </code>
/// <para>Who has no options gains nothing by a grid, and keeps the margin of the single contract. Source: Derive
/// (standard margin and PMRM2); for grids <see cref="MarginGrid"/>.</para>
/// </remarks>
public sealed class OptionMargin(OptionMarginParameters p) : Part
{
    private readonly StandardMargin _standard = new();

    private readonly MarginGrid? _grid = p.MarginModel switch
    {
        MarginModel.Span => MarginGrid.Span(p.PriceRange, p.VolatilityShock),
        MarginModel.Deribit => MarginGrid.Deribit(p.PriceRange, p.VolatilityShock),
        MarginModel.Derive => MarginGrid.Derive(p.PriceRange, p.VolatilityShock),
        _ => null,
    };

    /// <summary>Margin of a maker who must split his book over several accounts, over that of one.</summary>
    public Lane<Number> SplitCost { get; } = Lane.Input<Number>("pricer.splitCost", absent: 1);

    /// <summary>Share of liquidations that reach the chain in a tick: none where one does not fit into a
    /// transaction.</summary>
    public Lane<Fraction> Reach { get; } = Lane.Input<Fraction>("pricer.reach", absent: 1);

    /// <summary>What gas and a wrong price cost who liquidates an account, over the value of its underlying.</summary>
    public Lane<Fraction> CostShare { get; } = Lane.Input<Fraction>("pricer.costShare", absent: 0);

    /// <summary>Share that liquidators take in a tick of an account below its maintenance margin: what they reach,
    /// where their reward for all of it pays for its size in the underlying, and no more than brings the rest back to
    /// its margin and a buffer.</summary>
    public Vec Takes(int i, Vec equity, Vec margin, Vec reward, Vec size) => Vec.Where(
        (equity < margin) & (reward >= CostShare[i] * size),
        Vec.Min(Reach[i], Mending((1 + p.LiquidationBuffer) * margin - equity, equity - reward)));

    /// <summary>Share of an account that must be sold so that the rest lacks nothing: lacking / (lacking + proceeds),
    /// where proceeds are what the whole account brings.</summary>
    public static Vec Mending(Vec lacking, Vec proceeds) => lacking / (lacking + Vec.Max(proceeds, 0));

    /// <summary>Sets what depends on the time until each expiry: the same on all paths.</summary>
    public void Begin(OptionBook book) => _grid?.Begin(book);

    /// <summary>Both margins of each portfolio of options and perpetuals, in dollars of its positions, at the marks of
    /// the book. The first is that of makers; those without options come last and have no row of them.</summary>
    public void Ask(OptionBook book, int i, Vec price, double[][] options, ReadOnlySpan<Vec> tokens,
        Span<Vec> initial, Span<Vec> maintenance)
    {
        initial.Clear();
        _grid?.Scan(book, i, price, options, tokens[..options.Length], initial[..options.Length]);
        for (var k = 0; k < initial.Length; k++)
        {
            var byGrid = _grid is not null && k < options.Length;
            var stake = Vec.Abs(tokens[k]) * price;
            Vec first = (byGrid ? 0.02 : 0.1) * stake, least = (byGrid ? 0.015 : 0.065) * stake;
            if (byGrid)
            {
                var sold = Sold(options[k]) * price;
                first += 0.005 * sold;
                least += 0.003 * sold;
            }

            for (var e = 0; e < (byGrid || k >= options.Length ? 0 : book.Expiries); e++)
            {
                var legs = _standard.Of(book, i, price, options[k], e, p.MarginModel == MarginModel.Cross);
                first += legs.Initial;
                least += legs.Maintenance;
            }

            // Makers come first, and are the ones who hold more than fits into an account.
            var split = k == 0 ? SplitCost[i] : 1;
            maintenance[k] = split * (0.8 * initial[k] + least);
            initial[k] = split * (initial[k] + first);
        }
    }

    private static double Sold(double[] held)
    {
        var sold = 0.0;
        foreach (var size in held)
        {
            sold += Math.Max(-size, 0);
        }

        return sold;
    }
}
