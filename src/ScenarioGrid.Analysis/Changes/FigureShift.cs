using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The exact figures of two configurations in one case.</summary>
internal sealed class FigureShift(PairedCases cases, CaseRequest inCase, double[] before, double[] after)
{
    /// <summary>The relative rise up to which a loss counts as unchanged (assumed).</summary>
    private const double Tolerance = 0.01;

    private readonly Campaign _campaign = cases.Campaign;
    private readonly CaseFigures _before = cases.GetFigures(inCase, before);
    private readonly CaseFigures _after = cases.GetFigures(inCase, after);

    private bool IsValid => _before.IsValid && _after.IsValid;

    private IEnumerable<FigureTerm> AnnualLosses => _campaign.Instances.Where(spec => spec.Kind.HasAttackRoutes)
        .Select(spec => new FigureTerm(spec.Name, ExactFigure.AnnualLoss));

    /// <summary>Compares the whole proposal with the current configuration, in each case of the file.</summary>
    public static IEnumerable<FigureShift> ListForProposal(PairedCases cases, SettingChange any) =>
        ListCases(cases).Select(inCase => new FigureShift(cases, inCase, any.Current, any.Proposed))
            .Where(shift => shift.IsValid);

    /// <summary>Compares the configurations that differ in one change, in each case of the file.</summary>
    /// <remarks>If a constraint forbids both making and reverting it alone, it acts together with the others.</remarks>
    public static List<FigureShift> ListForChange(PairedCases cases, SettingChange change)
    {
        var shifts = new List<FigureShift>();
        foreach (var inCase in ListCases(cases))
        {
            shifts.Add(new(cases, change.HoldOthers(inCase, change.Proposed), change.Reverted, change.Proposed));
            shifts.Add(new(cases, change.HoldOthers(inCase, change.Current), change.Current, change.Alone));
        }

        shifts.RemoveAll(shift => !shift.IsValid);
        return shifts.Count > 0 ? shifts : [.. ListForProposal(cases, change)];
    }

    /// <summary>Returns true if a figure within a limit moves towards that limit.</summary>
    public bool Worsens(LimitSpec limit) =>
        GetFigures(_campaign, limit).Any(term => limit.AdverseSign * GetIncrease(term) > 0);

    /// <summary>Returns true if a figure within a limit moves, or an annual loss falls.</summary>
    public bool HasEffect()
    {
        var limited = _campaign.Limits.SelectMany(limit => GetFigures(_campaign, limit));
        return limited.Any(term => GetIncrease(term) != 0) || AnnualLosses.Any(loss => GetIncrease(loss) < 0);
    }

    /// <summary>Returns true if the annual loss of any instance rises or becomes unknown.</summary>
    public bool RaisesAnnualLoss() => AnnualLosses.Any(Rises);

    /// <summary>Returns true if an annual loss that no limit bounds rises or becomes unknown.</summary>
    public bool RaisesUnlimitedLoss() =>
        AnnualLosses.Any(loss => !_after.IsLimited(loss.Owner, loss.Figure) && Rises(loss));

    /// <summary>Simulates both configurations, and returns true if a limit on a risk loses headroom.</summary>
    public bool UsesHeadroom()
    {
        if (cases.Run(inCase, before, after) is not [{ Error: null } current, { Error: null } proposed])
        {
            return false;
        }

        var shifts = LimitShift.Compare(_campaign, current, proposed, stressCase: null);
        return shifts.Any(shift => IsOnRisk(shift.Limit) && shift.WorsensBy(Tolerance));
    }

    /// <summary>Returns no case if the campaign has neither routes nor limits on figures, which saves time.</summary>
    private static CaseRequest[] ListCases(PairedCases cases)
    {
        var campaign = cases.Campaign;
        var hasFigures = campaign.Instances.Any(spec => spec.Kind is { HasAttackRoutes: true, HasExactFigures: true })
            || campaign.Limits.Any(limit => GetFigures(campaign, limit).Count > 0);
        return hasFigures ? cases.Stated : [];
    }

    /// <summary>Returns the figures within a limit. A setting is none, because it cannot test its own change.</summary>
    private static IReadOnlyList<FigureTerm> GetFigures(Campaign campaign, LimitSpec limit) =>
        campaign.Measures[limit.Measure] is { IsSetting: false } measure ? measure.FigureTerms : [];

    private bool IsOnRisk(LimitSpec limit) => GetFigures(_campaign, limit).Count > 0
        || !_campaign.GetTerms(limit).Select(term => _campaign.Measures[term]).All(IsCostOrDelay);

    private bool IsCostOrDelay(MeasureSpec measure)
    {
        var port = measure.Port;
        var isLoss = port.HasExposure || port.IsExpectedLoss || port.IsCreditLoss || port.IsReserve
            || _campaign.Instances[measure.Instance].Kind.IsAttack;
        return !isLoss && (port.Unit == Usd.Info || port.Unit == Second.Info);
    }

    private bool Rises(FigureTerm loss) => _before.GetValue(loss) is { } current
        && (_after.GetValue(loss) ?? double.PositiveInfinity) > (1 + Tolerance) * current;

    /// <summary>Returns the rise of a term, or 0 if it is unknown or due to rounding.</summary>
    private double GetIncrease(FigureTerm term) =>
        _before.GetValue(term) is { } from && _after.GetValue(term) is { } to && from != to && !Axis.IsSame(from, to)
            ? term.Factor * (to - from)
            : 0;
}
