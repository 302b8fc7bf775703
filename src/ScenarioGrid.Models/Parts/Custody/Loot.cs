namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Running total of stolen funds.</summary>
public sealed class Loot : Part
{
    /// <summary>Value stolen so far.</summary>
    [Harm] [Called("value stolen")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>1 once a theft has occurred. Its mean over the paths is the probability of a theft.</summary>
    [Called("a theft", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsDrained { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Records a theft.</summary>
    public void Add(int i, Vec value)
    {
        Stolen[i] += value;
        IsDrained[i] = Vec.Select(value > 0, 1, IsDrained[i]);
    }
}
