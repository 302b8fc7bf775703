namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Performance measures of a portfolio: net asset value, loss and drawdown.</summary>
public sealed class Performance : Part
{
    /// <summary>Net asset value at the start.</summary>
    public Lane<Usd> InitialValue { get; } = Lane.State<Usd>(1);

    /// <summary>Net asset value of the portfolio.</summary>
    [Peak(IsLowest = true)]
    public Lane<Usd> NetAssetValue { get; } = Lane.Output<Usd>(1, Aggregation.Final);

    /// <summary>Highest net asset value so far.</summary>
    public Lane<Usd> Peak { get; } = Lane.State<Usd>(1);

    /// <summary>Loss as a share of the initial value. A negative value is a gain.</summary>
    [Peak]
    [BorneBy("the portfolio's owners", "drawdown", "netAssetValue", ShareOf = ["value", "capital"])]
    [DisplayName("loss of the portfolio")]
    [Bounds(double.NegativeInfinity, 1)]
    [HasExposure] public Lane<Fraction> Lost { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Maximum drawdown from the peak value.</summary>
    [DisplayName("drawdown of the portfolio")]
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> Drawdown { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Amount by which the portfolio's liabilities exceed its assets.</summary>
    [Peak]
    [BorneBy("the portfolio's creditors", "lost", "drawdown", "netAssetValue", "isRuined", "isLiquidated")]
    [Loss] [Bounds(0)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Sets the value and the peak to the initial value.</summary>
    public void Start(int i, Vec initialValue)
    {
        InitialValue[i] = initialValue;
        NetAssetValue[i] = initialValue;
        Peak[i] = initialValue;
    }

    /// <summary>Updates the measures with the current net asset value.</summary>
    public void Update(int i, Vec netAssetValue)
    {
        NetAssetValue[i] = netAssetValue;
        Lost[i] = Vec.Min(1 - netAssetValue / InitialValue[i], 1);
        BadDebt[i] = Vec.Max(-netAssetValue, 0);
        Peak[i] = Vec.Max(Peak[i], netAssetValue);
        Drawdown[i] = Vec.Min(1 - netAssetValue / Peak[i], 1);
    }
}
