namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Running total of stolen funds.</summary>
public sealed class StolenFunds : Part
{
    /// <summary>Value stolen so far.</summary>
    [Loss] [DisplayName("value stolen")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>1 once a theft has occurred. Its mean over the paths is the probability of a theft.</summary>
    [DisplayName("a theft", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsDrained { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Records a theft.</summary>
    public void Add(int i, Vec value)
    {
        Stolen[i] += value;
        IsDrained[i] = Vec.Select(value > 0, 1, IsDrained[i]);
    }
}
