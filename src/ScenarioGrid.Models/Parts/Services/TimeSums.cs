using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Parts.Services;

/// <summary>Times by their number, sum and sum of squares.</summary>
public struct TimeSums
{
    public Vec Count, Sum, Squares;

    public readonly Vec Mean => Sum / Vec.Max(Count, 1);

    public readonly Vec Variance => Squares / Vec.Max(Count, 1) - Mean * Mean;

    /// <summary>Share of the times above a limit.</summary>
    public readonly Vec Tail(double seconds) => GammaTime.Tail(Mean, Variance, seconds);

    /// <summary>Time at a normal quantile.</summary>
    public readonly Vec Quantile(double z) => GammaTime.Quantile(Mean, Variance, z);

    /// <summary>Time at a normal quantile when the requests slower than another one are asked of a second server too
    /// and the first answer counts: with an exponential tail, half-way between both.</summary>
    /// <remarks>Source: Dean and Barroso, "The tail at scale" (2013); the copies are independent.</remarks>
    public readonly Vec Hedged(double z, double hedge) =>
        hedge == z ? Quantile(z) : 0.5 * (Quantile(z) + Quantile(hedge));

    /// <summary>Adds times of known mean and variance on some paths.</summary>
    public void Add(Mask which, Vec time, Vec variance)
    {
        Count += which.AsOne();
        Sum += Vec.Where(which, time);
        Squares += Vec.Where(which, variance + time * time);
    }
}
