using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The change of one setting between two configurations, and the direction that its kind declares.</summary>
/// <remarks>The terms and members of a mode that had no members are applied and reverted together.</remarks>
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

        var without = Replace(proposed, current, [axis]);
        bool IsChanged(int instance) =>
            !plan.GetParameterValues(instance, without).SequenceEqual(plan.GetParameterValues(instance, proposed));
        var candidates = Axis.Target == AxisTarget.Slot ? 0 : plan.Campaign.Instances.Count;
        var owner = plan.WiringVariants.ResolveInstance(member.Owner, proposed);
        Instance = Enumerable.Range(0, candidates)
            .FirstOrDefault(instance => plan.Campaign.Instances[instance].Name == owner && IsChanged(instance), -1);
        Setting = GetBook(current) is { } book ? BookSetting.List(book).FirstOrDefault(s => s.Key == Axis.Field) : null;
        Parameter = Kind?.Parameters.FirstOrDefault(parameter => parameter.Name == Axis.Field);

        int[] together = [axis, .. FindAxesOfNewMode()];
        Alone = Replace(current, proposed, together);
        Reverted = Replace(proposed, current, together);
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

    /// <summary>The parameter of the instance, or null if the setting is a slot or belongs to a shock.</summary>
    public ParameterInfo? Parameter { get; }

    /// <summary>The term that governs the amount of credit, or null for any other setting.</summary>
    public BookTerm? Term => Parameter?.RiskTerm?.BookTerm;

    /// <summary>True if the change is declared to admit more risk.</summary>
    public bool Loosens => LooserSign * Increase > 0;

    /// <summary>True if the change is declared to admit less risk.</summary>
    public bool Tightens => LooserSign * Increase < 0;

    /// <summary>True if the setting is declared to admit no more risk at any value.</summary>
    public bool IsNeutral => Parameter?.RiskTerm is { Looser: Looser.Neutral };

    /// <summary>True for a cap or a rate limit.</summary>
    public bool IsBound => Parameter?.RiskTerm is { IsBound: true };

    /// <summary>True if a choice removes or replaces a limiter. The default of such a choice is no limiter.</summary>
    public bool ReplacesLimiter => IsBound && Parameter is { Choices: not null } && Current[Index] != Parameter.Default;

    public bool IsCap => Term is BookTerm.SupplyCap or BookTerm.BorrowCap or BookTerm.DebtCap;

    public bool IsOfLender => Kind?.Family == Family.Lending;

    /// <summary>The state of the switch that makes users take up the term, or null if there is no switch.</summary>
    public bool? IsTakenUp => Parameter?.RiskTerm?.UsedIf is { } name && Kind?.IndexOf(name) is >= 0 and { } index
        ? _plan.GetParameterValues(Instance, Proposed)[index] > 0
        : null;

    private ComponentKind? Kind => Instance < 0 ? null : _plan.Campaign.Instances[Instance].Kind;

    private int LooserSign => Parameter?.RiskTerm?.Looser switch
    {
        Looser.Higher => 1,
        Looser.Lower => -1,
        _ => 0,
    };

    /// <summary>Returns the changes from one configuration to another.</summary>
    public static List<SettingChange> FindAll(Campaign campaign, double[] current, double[] proposed)
    {
        var plan = new ScenarioPlan(campaign);
        var axes = Enumerable.Range(0, current.Length).Where(axis => !Axis.IsSame(current[axis], proposed[axis]));
        return [.. axes.SelectMany(
            axis => plan.Axes[axis].Members,
            (axis, member) => new SettingChange(plan, current, proposed, axis, member))];
    }

    /// <summary>Returns true if a measure reads the changed instance in the proposed configuration.</summary>
    public bool IsInstanceOf(MeasureSpec measure) =>
        _plan.WiringVariants.ResolveMeasure(measure, Proposed).Instance == Instance;

    /// <summary>Returns a case in which the other members of the group keep their values under some settings.</summary>
    public CaseRequest HoldOthers(CaseRequest request, double[] settings) =>
        _plan.Axes[Index].IsGroup ? request with { Isolated = new(Index, Axis.Name, settings[Index]) } : request;

    /// <summary>Returns the instance's book under some settings, or null if it has none.</summary>
    public PositionBook? GetBook(double[] settings) => Kind?.GetBook(_plan.GetParameterValues(Instance, settings));

    /// <summary>Returns the proposed settings with this bound twice as loose, as far as its range allows.</summary>
    public double[] LoosenFurther()
    {
        var looser = Proposed[Index] * (LooserSign > 0 ? 2 : 0.5);
        double[] settings = [.. Proposed];
        settings[Index] = Parameter is { } range
            ? Math.Clamp(looser, range.Low / Axis.Factor, range.High / Axis.Factor)
            : looser;
        return settings;
    }

    private static double[] Replace(double[] settings, double[] source, int[] axes) =>
        [.. settings.Select((value, axis) => axes.Contains(axis) ? source[axis] : value)];

    /// <summary>Returns all axes of this setting's mode if it has no members today, and otherwise none.</summary>
    private IEnumerable<int> FindAxesOfNewMode()
    {
        if (Setting?.Mode is not { } name || _plan.Axes[Index].IsGroup || GetBook(Current) is not { } book
            || book.Modes.First(mode => mode.Name == name).HasMembers)
        {
            return [];
        }

        var keys = BookSetting.List(book).Where(setting => setting.Mode == name).Select(s => s.Key).ToHashSet();
        bool IsOfMode(Axis other) => !other.IsGroup && other.Owner == Axis.Owner && keys.Contains(other.Field);
        return Enumerable.Range(0, Current.Length).Where(axis => IsOfMode(_plan.Axes[axis]));
    }
}
