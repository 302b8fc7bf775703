namespace ScenarioGrid.Models.Parts.Options;

/// <summary>Parameters of <see cref="OptionTraders"/>.</summary>
public sealed record OptionTraderParameters : PartParameters
{
    /// <summary>Value of the underlying of all long positions.</summary>
    [Bounds(1e3, 1e12)] public Quantity<Usd> OpenInterest { get; init; } = new(400e6);

    /// <summary>Share of it in options.</summary>
    [Bounds(0.01, 0.99)] public Quantity<Fraction> OptionShare { get; init; } = new(0.6);

    /// <summary>Accounts of each kind of trader, from the least to the most collateral.</summary>
    [Bounds(1, 16, Whole = true)] public Quantity<Count> Levels { get; init; } = new(4);

    /// <summary>Collateral of the median account over its initial margin, less one (own assumption).</summary>
    [Bounds(0, 100)] public Quantity<Fraction> Buffer { get; init; } = new(0.3);

    /// <summary>Spread of the logs of these buffers (own assumption).</summary>
    [Bounds(0, 5)] public Quantity<Number> BufferSpread { get; init; } = new(1);
}

/// <summary>Who trades options: makers who are short of what all others buy, and hedge; buyers of puts and of calls;
/// sellers of put spreads; writers of covered calls; and longs and shorts in perpetuals.</summary>
/// <remarks>
/// <code>
/// of the options   40 % puts, 30 % calls, 15 % put spreads, 15 % covered calls; near the money and soon more than else
/// makers           the other side of all of them
/// </code>
/// <para>Own assumption. Sizes are dollars of the underlying at the start, an account.</para>
/// </remarks>
public sealed class OptionTraders
{
    private readonly double[] _sizes;

    /// <summary>Traders in what is listed; isolated where options and perpetuals of one owner are two
    /// accounts.</summary>
    public OptionTraders(OptionBookParameters listed, OptionTraderParameters p, bool isIsolated)
    {
        var book = new OptionBook(listed);
        double[] Spread(double share, Func<int, double> weight)
        {
            double[] all = [.. Enumerable.Range(0, book.Contracts)
                .Select(c => weight(c) * LaneMath.Pow(2, -book.ExpiryOf(c)))];
            var sum = Math.Max(all.Sum(Math.Abs), 1e-9);
            return [.. all.Select(x => x * share / sum)];
        }

        double Near(int c, double sign) => book.Sign(c) == sign ? LaneMath.Exp(-0.4 * Math.Abs(book.Distance(c))) : 0;
        var puts = Spread(0.4, c => Near(c, -1));
        var calls = Spread(0.3, c => Near(c, 1));
        var covered = Spread(-0.15, c => Near(c, 1));
        var spreads = Spread(0.15,
            c => book.Sign(c) > 0 ? 0 : book.Distance(c) > -2 ? -1 : book.Distance(c) > -4 ? 1 : 0);
        double[] makers = [.. puts.Select((x, c) => -x - calls[c] - covered[c] - spreads[c])];

        // Makers come first, and who has no options last. Makers buy from some what they sell to others.
        double[][] shares = [makers, puts, calls, spreads, covered];
        var options = p.OpenInterest * p.OptionShare / shares.Sum(held => held.Sum(x => Math.Max(x, 0))) / p.Levels;
        Options = [.. shares.Select(held => held.Select(x => x * options).ToArray())];
        var (stake, under) = (p.OpenInterest * (1 - p.OptionShare) / p.Levels, 0.15 * options);
        Perpetuals = isIsolated ? [0, 0, 0, 0, 0, stake, -stake, 0, under] : [0, 0, 0, 0, under, stake, -stake];
        Hedger = isIsolated ? Perpetuals.Length - 2 : 0;
        _sizes = [.. Perpetuals.Select((x, k) => Math.Abs(x) + (k < Options.Length ? Options[k].Sum(Math.Abs) : 0))];
    }

    /// <summary>Contracts of each kind that has any.</summary>
    public double[][] Options { get; }

    /// <summary>Perpetuals of each kind, but for those that hedge makers.</summary>
    public double[] Perpetuals { get; }

    /// <summary>The kind whose accounts hold the makers' hedge.</summary>
    public int Hedger { get; }

    /// <summary>Number of kinds.</summary>
    public int Kinds => Perpetuals.Length;

    /// <summary>Value of the underlying of an account at the start.</summary>
    public double Size(int kind) => _sizes[kind];

    /// <summary>Sum of what each contract has of something, over what a kind of trader holds of some
    /// expiries.</summary>
    public Vec Sum(int kind, OptionBook book, Lane each, int i, int firstExpiry, int pastExpiry)
    {
        var (sum, held) = (Vec.Zero, Options[kind]);
        for (var c = firstExpiry * book.Strikes; c < pastExpiry * book.Strikes; c++)
        {
            sum += held[c] * each[c, i];
        }

        return sum;
    }
}
