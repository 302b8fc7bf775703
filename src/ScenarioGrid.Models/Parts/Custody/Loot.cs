namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>What thieves took.</summary>
public sealed class Loot : Part
{
    /// <summary>Value stolen so far.</summary>
    [Harm] [Called("value stolen")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>1 from the first theft on: its mean is the probability of one.</summary>
    [Called("a theft", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsDrained { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Books a theft.</summary>
    public void Add(int i, Vec value)
    {
        Stolen[i] += value;
        IsDrained[i] = Vec.Select(value > 0, 1, IsDrained[i]);
    }
}
