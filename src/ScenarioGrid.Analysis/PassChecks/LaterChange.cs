using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The change of one limited figure after the horizon.</summary>
/// <param name="Headroom">The relative headroom of the limit in the run.</param>
/// <param name="Before">The verdict at the horizon, on the paths of the trial.</param>
/// <param name="After">The verdict at the end of the continuation.</param>
/// <param name="Value">The estimate at the end of the continuation.</param>
internal sealed record LaterChange(double Headroom, LimitVerdict Before, LimitVerdict After, double Value)
{
    /// <summary>The share of the headroom from which a change deserves a closer look (assumed).</summary>
    private const double NoticeableShare = 0.1;

    /// <summary>The change, relative to the limit, that is treated as rounding error.</summary>
    private const double Rounding = 1e-9;

    /// <summary>True if the figure also moves without any stress. That movement has been subtracted.</summary>
    public bool Accrues { get; init; }

    /// <summary>The estimate at the horizon, on the paths of the trial.</summary>
    public double ValueBefore { get; init; }

    /// <summary>True if the figure is noticeably worse.</summary>
    public bool IsNoticeable => UsedHeadroom > Threshold;

    /// <summary>True if the figure is noticeably worse or better.</summary>
    public bool Moves => Math.Abs(UsedHeadroom) > Threshold;

    /// <summary>True if the change takes the pass away.</summary>
    public bool Breaches =>
        (IsNoticeable && After.Verdict != Verdict.Pass) || (Before.Margin >= 0 && After.Margin < -Rounding);

    /// <summary>The loss of headroom, relative to the limit.</summary>
    public double UsedHeadroom => Before.Margin - After.Margin;

    private double Threshold => Math.Max(NoticeableShare * Headroom, Rounding);

    /// <summary>Returns true if the change is noticeable, and uses more headroom than another.</summary>
    public bool Exceeds(LaterChange other) => IsNoticeable && UsedHeadroom > other.UsedHeadroom + Rounding;
}
