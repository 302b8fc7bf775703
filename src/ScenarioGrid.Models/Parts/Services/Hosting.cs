namespace ScenarioGrid.Models.Parts.Services;

/// <summary>Whom a system believes about the world, and on whom it runs: one host, or two that must agree.</summary>
/// <remarks>
/// <code>
/// agree     = one of them is up, and the two that are do not tell different things
/// deceived  = all that are up lie
/// deceptions a year = takeovers; of two different hosts those that find the other one taken, too
/// </code>
/// </remarks>
public sealed class Hosting : Part
{
    /// <summary>The host.</summary>
    public HostView First { get; } = new("host", isUp: 1, falseShare: 0, mark: 0);

    /// <summary>A second one; without it whatever the first tells is believed.</summary>
    public HostView Second { get; } = new("secondHost", isUp: 0, falseShare: 1, mark: -1);

    /// <summary>What the hosts cost; one that is named twice costs once.</summary>
    [Bounds(0)] public Lane<Usd> HostingCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Where somebody answers.</summary>
    public Mask IsUp(int i) => First.IsUp[i] + Second.IsUp[i] > 0;

    /// <summary>Where somebody answers, and nobody disagrees.</summary>
    public Mask Agrees(int i) =>
        IsUp(i) & !(Vec.Equal(First.IsUp[i], Second.IsUp[i]) & (Vec.Abs(First.IsFalse[i] - Second.IsFalse[i]) > 0.5));

    /// <summary>Where all who answer lie.</summary>
    public Mask IsDeceived(int i) => Agrees(i) & (First.IsFalse[i] + Second.IsFalse[i] > 0);

    /// <summary>A price as it is told.</summary>
    public Vec Tell(int i, Vec price)
    {
        var isDeceived = IsDeceived(i);
        return isDeceived.None ? price : price * LaneMath.Exp(
            Vec.Where(isDeceived, Vec.Select(First.IsFalse[i] > 0, First.PriceError[i], Second.PriceError[i])));
    }

    /// <summary>Times per year that all lie.</summary>
    public Vec Deceptions(int i)
    {
        var both = First.Takeovers[i] * Second.FalseShare[i] + Second.Takeovers[i] * First.FalseShare[i];
        return Vec.Select(IsOne(i), First.Takeovers[i], both);
    }

    /// <summary>Returns the paths on which a deception is not among <see cref="Deceptions"/>: a shock has taken a host
    /// over, or one of two hosts lies while the other is down.</summary>
    public Mask IsOutsideRate(int i)
    {
        var isAttacked = First.IsAttacked[i] + Second.IsAttacked[i] > 0;
        var hasTwoHosts = (Second.Mark[i] >= 0) & !IsOne(i);
        return isAttacked | (hasTwoHosts & (First.IsUp[i] + Second.IsUp[i] < 2));
    }

    /// <summary>Pays for the tick.</summary>
    public Vec Pay(int i) => HostingCost[i] = First.Price[i] + Vec.Where(!IsOne(i), Second.Price[i]);

    private Mask IsOne(int i) => Vec.Equal(First.Mark[i], Second.Mark[i]);
}

/// <summary>What a shared host tells those who name it in a slot.</summary>
/// <param name="slot">The slot.</param>
/// <param name="isUp">Whether it answers where the slot is left out.</param>
/// <param name="falseShare">Share of time in which it lies then.</param>
/// <param name="mark">What tells it from others then.</param>
public sealed class HostView(string slot, double isUp, double falseShare, double mark) : Part
{
    /// <summary>1 while it answers.</summary>
    public Lane<Fraction> IsUp { get; } = Lane.Input<Fraction>(slot + ".isUp", absent: isUp);

    /// <summary>1 while it lies.</summary>
    public Lane<Fraction> IsFalse { get; } = Lane.Input<Fraction>(slot + ".isFalse", absent: 0);

    /// <summary>1 while a shock of the scenario has taken it over.</summary>
    public Lane<Fraction> IsAttacked { get; } = Lane.Input<Fraction>(slot + ".isAttacked", absent: 0);

    /// <summary>Error of the prices that it tells, in ln.</summary>
    public Lane<Number> PriceError { get; } = Lane.Input<Number>(slot + ".priceError", absent: 0);

    /// <summary>Takeovers per year.</summary>
    public Lane<PerYear> Takeovers { get; } = Lane.Input<PerYear>(slot + ".takeovers", absent: 0);

    /// <summary>Share of time in which it is expected to lie.</summary>
    public Lane<Fraction> FalseShare { get; } = Lane.Input<Fraction>(slot + ".falseShare", absent: falseShare);

    /// <summary>What tells it from others.</summary>
    public Lane<Number> Mark { get; } = Lane.Input<Number>(slot + ".mark", absent: mark);

    /// <summary>What it costs in a tick.</summary>
    public Lane<Usd> Price { get; } = Lane.Input<Usd>(slot + ".price", absent: 0);
}
