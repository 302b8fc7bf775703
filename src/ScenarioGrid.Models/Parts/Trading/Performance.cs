namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>What a portfolio is worth, and how far it fell.</summary>
/// <param name="start">What it was worth at the start, in dollars.</param>
public sealed class Performance(double start) : Part
{
    /// <summary>What it is worth.</summary>
    public Lane<Usd> Worth { get; } = Lane.Output<Usd>(1, Over.Final);

    /// <summary>Highest worth so far.</summary>
    public Lane<Usd> Peak { get; } = Lane.State<Usd>(1);

    /// <summary>Share of the value of the start that was lost; below 0 a gain.</summary>
    [Called("loss of the portfolio")]
    public Lane<Fraction> Lost { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Largest fall from the peak.</summary>
    [Called("fall of the portfolio from its peak")]
    [Bounds(0, 1)] public Lane<Fraction> Drawdown { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>What it owes beyond all that it had.</summary>
    [Harm] [Bounds(0)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Begins with the value of the start.</summary>
    public void Start(int i) => Worth[i] = Peak[i] = start;

    /// <summary>Takes what it is worth now.</summary>
    public void Follow(int i, Vec worth)
    {
        Worth[i] = worth;
        Lost[i] = Vec.Min(1 - worth / start, 1);
        BadDebt[i] = Vec.Max(-worth, 0);
        Peak[i] = Vec.Max(Peak[i], worth);
        Drawdown[i] = Vec.Min(1 - worth / Peak[i], 1);
    }
}
