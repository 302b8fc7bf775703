namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Running total of stolen funds.</summary>
public sealed class StolenFunds : Part
{
    /// <summary>Value stolen so far.</summary>
    [Cumulative]
    [BorneBy("the owners of the funds", "expectedLoss", "isExploited", "isCompromised", "lossRate", "linked.unpaid",
        "linked.victimLoss")]
    [Loss] [DisplayName("value stolen")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>True once a theft has occurred. Its mean over the paths is the probability of a theft.</summary>
    [DisplayName("a theft", IsEvent = true)]
    public FlagLane IsExploited { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Records a theft.</summary>
    public void Add(int i, Vec value)
    {
        Stolen[i] += value;
        IsExploited[i] |= value > 0;
    }
}
