using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The change of one setting between two configurations, and its direction if it governs leverage.</summary>
internal sealed class SettingChange
{
    private readonly ScenarioPlan _plan;

    private SettingChange(ScenarioPlan plan, double[] current, double[] proposed, int axis, Axis member)
    {
        _plan = plan;
        Index = axis;
        Axis = member;
        Current = current;
        Proposed = proposed;
        Alone = [.. current.Select((value, i) => i == axis ? proposed[i] : value)];
        Reverted = [.. proposed.Select((value, i) => i == axis ? current[i] : value)];

        bool IsChanged(int instance) =>
            !plan.GetParameterValues(instance, Reverted).SequenceEqual(plan.GetParameterValues(instance, proposed));
        var candidates = Axis.Target == AxisTarget.Slot ? 0 : plan.Campaign.Instances.Count;
        var owner = plan.WiringVariants.ResolveInstance(member.Owner, proposed);
        Instance = Enumerable.Range(0, candidates)
            .FirstOrDefault(instance => plan.Campaign.Instances[instance].Name == owner && IsChanged(instance), -1);
        Setting = GetBook(current) is { } book ? BookSetting.List(book).FirstOrDefault(s => s.Key == Axis.Field) : null;
        if (AdaptationSwitch >= 0 && Classify(Setting?.TermName ?? Axis.Field.Split('.')[^1]) is var (term, sign))
        {
            Term = term;
            Loosens = sign * Increase > 0;
        }
    }

    /// <summary>The index of the setting among the axes.</summary>
    public int Index { get; }

    /// <summary>The setting. A group has one change for each member, all with the same <see cref="Index"/>.</summary>
    public Axis Axis { get; }

    public double[] Current { get; }

    public double[] Proposed { get; }

    /// <summary>The current settings with only this change.</summary>
    public double[] Alone { get; }

    /// <summary>The proposed settings without this change.</summary>
    public double[] Reverted { get; }

    /// <summary>The pairs of configurations, before and after, that differ only in this change.</summary>
    /// <remarks>The first shows a change that needs others, and the second one that others make redundant.</remarks>
    public (double[] Before, double[] After)[] Pairs => [(Reverted, Proposed), (Current, Alone)];

    public double Increase => Axis.Factor * (Proposed[Index] - Current[Index]);

    /// <summary>The index of the instance whose parameter changes, or -1.</summary>
    public int Instance { get; }

    /// <summary>The setting of the instance's book, or null if it is another parameter.</summary>
    public BookSetting? Setting { get; }

    /// <summary>The term that governs the amount of credit, or null if the setting has no known direction.</summary>
    public BookTerm? Term { get; }

    /// <summary>True if the change allows more credit.</summary>
    public bool Loosens { get; }

    /// <summary>True if the change allows less credit.</summary>
    public bool Tightens => Term is not null && !Loosens;

    public bool IsCap => Term is BookTerm.SupplyCap or BookTerm.BorrowCap or BookTerm.DebtCap;

    public bool IsOfLender => Kind?.Family == Family.Lending;

    /// <summary>True if the positions use the leverage that the proposed terms allow. It needs a term.</summary>
    public bool PositionsAdapt => _plan.GetParameterValues(Instance, Proposed)[AdaptationSwitch] > 0;

    private ComponentKind? Kind => Instance < 0 ? null : _plan.Campaign.Instances[Instance].Kind;

    private int AdaptationSwitch =>
        Kind?.IndexOf(IsOfLender ? WellKnownNames.Parameters.BorrowersAdapt : WellKnownNames.Parameters.TradersAdapt)
        ?? -1;

    /// <summary>Returns the changes from one configuration to another.</summary>
    public static List<SettingChange> FindAll(Campaign campaign, double[] current, double[] proposed)
    {
        var plan = new ScenarioPlan(campaign);
        var axes = Enumerable.Range(0, current.Length).Where(axis => !Axis.IsSame(current[axis], proposed[axis]));
        return [.. axes.SelectMany(
            axis => plan.Axes[axis].Members,
            (axis, member) => new SettingChange(plan, current, proposed, axis, member))];
    }

    /// <summary>Returns a case in which the other members of the group keep their values under some settings.</summary>
    public CaseRequest HoldOthers(CaseRequest request, double[] settings) =>
        _plan.Axes[Index].IsGroup ? request with { Isolated = new(Index, Axis.Name, settings[Index]) } : request;

    /// <summary>Returns the instance's book under some settings, or null if it has none.</summary>
    public PositionBook? GetBook(double[] settings) => Kind?.GetBook(_plan.GetParameterValues(Instance, settings));

    /// <summary>Returns the term that a parameter sets, with 1 if a higher value allows more credit, or -1.</summary>
    private static (BookTerm Term, int Sign)? Classify(string parameter) => parameter switch
    {
        "supplyCap" => (BookTerm.SupplyCap, 1),
        "borrowCap" => (BookTerm.BorrowCap, 1),
        "debtCap" => (BookTerm.DebtCap, 1),
        "ltv" or "borrowFactor" => (BookTerm.Ltv, 1),
        "borrowGap" => (BookTerm.Ltv, -1),
        "liquidationThreshold" => (BookTerm.LiquidationThreshold, 1),
        "thresholdCut" or "liquidationRatio" or "minimumRatio" or "initialMargin" =>
            (BookTerm.LiquidationThreshold, -1),
        "frozen" => (BookTerm.Frozen, -1),
        "borrowable" => (BookTerm.Borrowable, 1),
        "collateral" => (BookTerm.Collateral, 1),
        _ => null,
    };
}
