using System.Reflection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ParameterInfo = ScenarioGrid.Kernel.Components.ParameterInfo;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The values of a campaign that a form offers to change. They follow from what the kinds declare.</summary>
/// <remarks>
/// Each has today's value. A decision can also have a proposed value and values to try. A sweep without a current
/// configuration shows one of its configurations instead of today's.
/// </remarks>
public sealed class WhatIfInputs
{
    /// <summary>The largest number of inputs in a section. The campaign file can change the others.</summary>
    public const int MaxPerGroup = 60;

    private static readonly string[] SwitchValues = ["false", "true"];

    private static readonly (string Path, string Label)[] SimulationSettings =
    [
        ("scenario.horizon", "Horizon"), ("paths", "Paths"), ("scenario.tick", "Tick"),
        ("scenario.stressTick", "Tick under stress"),
    ];

    private readonly SpecMap _root;
    private readonly WrittenNode _sections;

    /// <summary>The values as the campaign writes them, by their paths.</summary>
    private readonly ILookup<string, string> _written;

    /// <summary>The names of the instances that the campaign's question is about.</summary>
    private readonly HashSet<string> _subjects;

    /// <summary>Finds the inputs of a campaign.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="start">The settings to show for a sweep without a current configuration, or null for its middle.
    /// </param>
    public WhatIfInputs(Campaign campaign, double[]? start = null)
    {
        Campaign = campaign.WithAllCells();
        _root = CampaignEdits.ReadRoot(Campaign);
        _sections = WrittenNode.Parse(Campaign.Text);
        _written = ScenarioTree.Descend(_root).OfType<SpecScalar>().ToLookup(value => value.Path, value => value.Text);
        _subjects = [.. ListSubjects()];

        var axes = Campaign.Sweep.Axes;
        var settings = new CellGrid(Campaign.Sweep, Campaign.Seed).Settings(Campaign.Current ?? 0);
        double GetMiddle(Axis axis, double stated) => IsOpen(axis) ? axis.Value((axis.Levels - 1) / 2) : stated;
        var varied = axes.Zip(start ?? axes.Zip(settings, GetMiddle), FromAxis).ToList();
        ShownSettings = varied.Where((_, index) => IsOpen(axes[index])).ToDictionary(i => i.Name, i => i.Value);

        var shocks = Campaign.Shocks.Where(shock => shock.Crisis is null).SelectMany(FromShock);
        var parameters = Campaign.Instances.Where(instance => instance.Crisis is null).SelectMany(FromInstance);
        var scenario = shocks.Concat(Campaign.Crises.Select(FromCrisis)).Concat(parameters)
            .Where(input => !IsVaried(input.Name));
        var others = scenario.Concat(OracleChoices.List(Campaign)).Concat(Campaign.Limits.Select(FromLimit))
            .Concat(SimulationSettings.Select(FromSimulation));
        var sections = others.DistinctBy(input => input.Name).GroupBy(input => (input.Group, input.Section))
            .OrderBy(section => section.Key.Group);
        All = [.. varied, .. sections.SelectMany(section => section.OrderBy(input => !input.IsMain).Take(MaxPerGroup))];
    }

    /// <summary>The campaign with all its cells.</summary>
    public Campaign Campaign { get; }

    /// <summary>The inputs by group and section, with the main ones of each first.</summary>
    public IReadOnlyList<WhatIfInput> All { get; }

    /// <summary>The shown values of the swept settings if the campaign does not state today's, by name.</summary>
    public IReadOnlyDictionary<string, string> ShownSettings { get; }

    /// <summary>Today's values of the settings that the proposal changes, by name.</summary>
    public IReadOnlyDictionary<string, string> ReplacedSettings =>
        All.Where(input => input.Proposed.Length > 0).ToDictionary(input => input.Name, input => input.Value);

    /// <summary>Returns the input with a name, or null.</summary>
    public WhatIfInput? Find(string name) => All.FirstOrDefault(input => input.Name == name);

    /// <summary>Returns a limit without its bound, which is the name of its input.</summary>
    internal static string GetCondition(LimitSpec limit) =>
        limit.Text[..(limit.Text.IndexOf(limit.Symbol, StringComparison.Ordinal) + limit.Symbol.Length)];

    /// <summary>Returns the main parameters that have an effect, followed by the others that the campaign sets.
    /// </summary>
    private static IEnumerable<int> ListParameters(ComponentKind kind, double[] values, IEnumerable<string> written)
    {
        var main = kind.Type.GetCustomAttribute<MainParametersAttribute>()?.Names ?? [];
        var unused = kind.GetInactive(values).Concat(kind.GetOverridden(values)).Select(entry => entry.Parameter);
        return main.Union(written).Except(unused).Select(kind.IndexOf).Where(index => index >= 0)
            .Where(index => kind.Parameters[index] is { ExclusionReason: null, IsNumericalSetting: false })
            .Where(index => !kind.Parameters[index].IsHidden);
    }

    /// <summary>Formats a quantity so that it can be typed. A campaign file writes the unit 1/s as /s.</summary>
    private static string Format(ParameterInfo parameter, double value) =>
        QuantityFormat.Setting(value, parameter.Unit, new("", 1)).Replace(" 1/", " /", StringComparison.Ordinal);

    private static IReadOnlyList<string> GetChoices(ParameterInfo parameter) =>
        parameter.IsSwitch ? SwitchValues : parameter.Choices ?? [];

    private static string GetPath(InstanceSpec instance) =>
        instance.Kind.IsAttack ? instance.OverrideName : ScenarioTree.InstancePrefix + instance.Name;

    private static Func<string, IEnumerable<string>> SetAt(string path) =>
        value => [$"{path}={WrittenNode.FromText(value).Format()}"];

    private InputGroup GetGroup(InstanceSpec instance) => instance.Kind switch
    {
        { IsAttack: true } => InputGroup.Stress,
        { Family: not Family.Markets } when _subjects.Contains(instance.Name) => InputGroup.System,
        { Family: Family.Markets or Family.Venues } => InputGroup.Markets,
        _ => InputGroup.Other,
    };

    private IEnumerable<string> ListSubjects()
    {
        var measures = Campaign.Limits.SelectMany(limit => Campaign.GetTerms(limit).Append(limit.Measure));
        var measured = measures.Select(measure => Campaign.Measures[measure].Instance).ToHashSet();
        return Campaign.Instances.Where((_, index) => measured.Contains(index)).Select(instance => instance.Name)
            .Concat(Campaign.Sweep.Axes.Select(axis => axis.Owner));
    }

    /// <summary>Returns true if a setting is swept, and the campaign does not state today's value.</summary>
    private bool IsOpen(Axis axis) => axis.IsSwept && Campaign.Current is null && axis.Unit != Axis.MultipleUnit;

    private bool IsVaried(string name) => Campaign.Sweep.Axes.Any(axis => axis.Sets(name)
        || axis.Name == name
        || (axis.Target == AxisTarget.SlotParameter && name.EndsWith($".{axis.Field}", StringComparison.Ordinal)));

    private WhatIfInput FromAxis(Axis axis, double value)
    {
        var instance = axis is { Target: AxisTarget.Instance, IsGroup: false } && axis.IsDecision(Campaign.Instances)
            ? Campaign.Instances.First(owner => owner.Name == axis.Owner)
            : null;
        var path = instance is null ? "" : $"{GetPath(instance)}.{axis.Field}";
        var written = _sections.Find("current", axis.Name)?.Text ?? _written[path].FirstOrDefault();
        var text = written is null || IsOpen(axis) ? axis.FormatValue(value) : written;
        var choices = axis.Setting is { } parameter ? GetChoices(parameter) : [];
        if (axis.Target == AxisTarget.Slot)
        {
            var none = choices.Where(choice => choice == Quantity.NoneText);
            choices = [.. (axis.LevelLabels ?? []).Union(axis.ExtraLabels.Values).Union(none)];
        }

        var highestSwept = axis.IsSwept ? axis.Bounds.High : 0;
        return new WhatIfInput(InputGroup.Varied, axis.Name, axis.Label, text)
        {
            Proposed = FindProposed(axis, value),
            Tried = TriedValues.Format(_sections.Find("sweep", axis.Name)),
            CanPropose = Campaign.VariesOnlyDecisions,
            CanTry = true,
            Choices = choices.Count == 0 ? [] : [.. choices.Union([text])],
            Slider = axis is { Setting: { } setting } && axis.Unit != Axis.MultipleUnit
                ? InputSlider.ForParameter(text, value, setting, highestSwept)
                : null,
            GetOverrides = instance is null ? _ => [] : SetAt(path),
        };
    }

    private string FindProposed(Axis axis, double today)
    {
        if (Campaign.Sweep.Presets.FirstOrDefault(preset => preset.IsProposal) is not { } proposal)
        {
            return "";
        }

        var settings = new CellGrid(Campaign.Sweep, Campaign.Seed).Settings(proposal.Cell);
        var value = Campaign.Sweep.Axes.Zip(settings).First(pair => pair.First.Name == axis.Name).Second;
        return Axis.IsSame(value, today) ? "" : _sections.Find("presets", proposal.Name, axis.Name)?.Text ?? "";
    }

    private IEnumerable<WhatIfInput> FromShock(ShockSpec shock)
    {
        foreach (var (rank, index) in ListParameters(shock.Kind, shock.Values, shock.WrittenParameters).Index())
        {
            var parameter = shock.Kind.Parameters[index];
            var input = FromParameter(shock.Name, shock.Path, parameter, shock.Values[index]);
            var isSize = shock.Kind.Phrase?.Size is { } size ? parameter.Name == size : rank == 0;
            var needsPlus = isSize && shock.Kind.Phrase is { RequiresSign: true } && char.IsDigit(input.Value[0])
                && shock.Values[index] > 0;
            var isPriceChange = isSize && shock is { MovesPrice: true, Kind.Phrase.Scale: SizeScale.RelativeChange };
            yield return input with
            {
                IsMain = isSize,
                Label = isPriceChange ? $"Price change ({shock.Name})" : input.Label,
                Value = needsPlus ? $"+{input.Value}" : input.Value,
            };
        }
    }

    private WhatIfInput FromCrisis(CrisisSpec crisis) => FromParameter(
        crisis.Name, crisis.Path, StressBinder.GetFieldParameter(StressTime.SeverityField), crisis.Time.Severity);

    private IEnumerable<WhatIfInput> FromInstance(InstanceSpec instance)
    {
        var kind = instance.Kind;
        var group = GetGroup(instance);
        var main = kind.Type.GetCustomAttribute<MainParametersAttribute>()?.Names ?? [];

        // Only a cut reaches the positions of a book that have thresholds of their own.
        var cuts = kind.Parameters.Select(parameter => parameter.Name)
            .Where(name => name.EndsWith(".thresholdCut", StringComparison.Ordinal));
        var listed = ListParameters(kind, instance.Values, instance.WrittenParameters.Concat(cuts));
        foreach (var (rank, index) in listed.Index())
        {
            var parameter = kind.Parameters[index];
            var input = FromParameter(instance.Name, GetPath(instance), parameter, instance.Values[index]);
            var isUncertain = Campaign.StressCases.Axes.Concat(Campaign.Assumptions).Any(axis => axis.Sets(input.Name));
            var cases = kind.IsAttack ? input.Section : "";
            var isDecision = !kind.IsAttack && kind.Family != Family.Markets && !isUncertain;
            yield return input with
            {
                Group = group,
                Section = group == InputGroup.System ? instance.Name : cases,
                IsMain = group switch
                {
                    InputGroup.System => main is [] || main.Contains(parameter.Name) || parameter.RiskTerm is not null,
                    InputGroup.Stress => rank == 0,
                    InputGroup.Markets => rank == 0 && kind.Family == Family.Venues,
                    _ => parameter.RiskTerm is not null,
                },
                CanPropose = isDecision && Campaign.VariesOnlyDecisions,
                CanTry = isDecision,
                Conflicts = FindConflicts(instance, index),
            };
        }
    }

    /// <summary>Returns the choices of a parameter that switch off another which the campaign sets or varies.</summary>
    private Dictionary<string, string> FindConflicts(InstanceSpec instance, int index)
    {
        IEnumerable<string> ListInactive(double choice)
        {
            double[] values = [.. instance.Values];
            values[index] = choice;
            return instance.Kind.GetInactive(values).Select(entry => entry.Parameter);
        }

        bool IsStated(string name) => instance.WrittenParameters.Contains(name) || IsVaried($"{instance.Name}.{name}");

        var conflicts = new Dictionary<string, string>();
        foreach (var (number, choice) in GetChoices(instance.Kind.Parameters[index]).Index())
        {
            var switchedOff = ListInactive(number).Except(ListInactive(instance.Values[index]));
            if (switchedOff.FirstOrDefault(IsStated) is { } stated)
            {
                conflicts.Add(choice, stated);
            }
        }

        return conflicts;
    }

    private WhatIfInput FromParameter(string owner, string path, ParameterInfo parameter, double value)
    {
        var choices = GetChoices(parameter);
        var place = CampaignOverrides.ResolvePath(_root, [], $"{path}.{parameter.Name}") ?? "";
        var written = _written[place].FirstOrDefault(text => text.Length > 0, Format(parameter, value));
        var text = choices.Count > 0 ? choices[(int)value] : written;
        var label = SettingLabels.Get(Campaign, [owner], parameter.Name, parameter);
        return new WhatIfInput(InputGroup.Stress, $"{owner}.{parameter.Name}", label, text)
        {
            Choices = choices,
            Section = Campaign.NamedCases.All(named => named.Includes(owner))
                ? ""
                : string.Join(", ", Campaign.NamedCases.Where(named => named.Includes(owner)).Select(c => c.Name)),
            Slider = InputSlider.ForParameter(text, value, parameter),
            GetOverrides = SetAt($"{path}.{parameter.Name}"),
        };
    }

    private WhatIfInput FromLimit(LimitSpec limit)
    {
        var condition = GetCondition(limit);
        var figure = MeasureLabels.Get(Campaign, limit.Measure, limit.Statistic);
        var label = $"{char.ToUpperInvariant(figure[0])}{figure[1..]}\u00a0{limit.Symbol}";
        var bound = limit.Text[condition.Length..].Trim();
        return new WhatIfInput(InputGroup.Limits, condition, label, bound)
        {
            Slider = InputSlider.ForLimit(bound, limit.Limit),
        };
    }

    private WhatIfInput FromSimulation((string Path, string Label) setting, int rank) =>
        new(InputGroup.Simulation, setting.Path, setting.Label, _written[setting.Path].FirstOrDefault(""))
        {
            IsMain = rank < 2,
            GetOverrides = SetAt(setting.Path),
        };
}
