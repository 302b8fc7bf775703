using System.Reflection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ParameterInfo = ScenarioGrid.Kernel.Components.ParameterInfo;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The values of a campaign that a form offers to change. They follow from what the kinds declare.</summary>
/// <remarks>
/// The values are those of the proposal, or else of the current configuration. A changed decision joins the proposal,
/// so that a run judges it against the current configuration. Any other change applies to every configuration.
/// A grid with neither starts from one of its configurations, and a changed setting reduces it to the shown values.
/// </remarks>
public sealed class WhatIfInputs
{
    /// <summary>The largest number of inputs in a group. The campaign file can change the others.</summary>
    public const int MaxPerGroup = 60;

    private static readonly string[] SwitchValues = ["false", "true"];

    private readonly Campaign _campaign;

    /// <summary>The campaign with all its cells and, unless it is an open grid, a current configuration.</summary>
    private readonly Campaign _complete;

    /// <summary>True for a grid without a current configuration. Its scenario need not state the swept values.
    /// </summary>
    private readonly bool _isOpenGrid;

    private readonly SpecMap _root;

    /// <summary>The values as the campaign writes them, by their paths.</summary>
    private readonly ILookup<string, string> _written;

    /// <summary>Finds the inputs of a campaign.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="start">The settings to show for a grid without a current configuration, or null for its middle.
    /// </param>
    /// <exception cref="CampaignException">The campaign cannot have a current configuration.</exception>
    public WhatIfInputs(Campaign campaign, double[]? start = null)
    {
        _campaign = campaign;
        var whole = campaign.WithAllCells();
        _isOpenGrid = whole is { Current: null, Sweep.Design: Design.Grid } && whole.Sweep.Axes.Any(a => a.IsSwept);
        _complete = whole.Current is null && !_isOpenGrid ? whole.WithOverrides(["current={}"]) : whole;
        _root = CampaignEdits.ReadRoot(_complete);
        _written = ScenarioTree.Descend(_root).OfType<SpecScalar>().ToLookup(value => value.Path, value => value.Text);

        var plan = new ScenarioPlan(_complete);
        var settings = plan.Cells.Settings(_complete.Proposal ?? _complete.Current ?? 0);
        if (_isOpenGrid)
        {
            double GetMiddle(Axis axis, double stated) => axis.IsSwept ? axis.Value((axis.Levels - 1) / 2) : stated;
            settings = start ?? [.. whole.Sweep.Axes.Zip(settings, GetMiddle)];
        }

        var axes = _complete.Sweep.Axes.Zip(settings, FromAxis);
        var shocks = _complete.Shocks.Where(shock => shock.Crisis is null).SelectMany(FromShock);
        var parameters = _complete.Instances.Where(instance => instance.Crisis is null).SelectMany(FromInstance);
        var scenario = shocks.Concat(_complete.Crises.Select(FromCrisis)).Concat(parameters)
            .Where(input => !IsVaried(input.Name));
        var limits = _complete.Limits.Select(FromLimit);
        var all = axes.Concat(scenario).Concat(OracleChoices.List(_complete)).Concat(limits);
        var groups = all.DistinctBy(input => input.Name).GroupBy(input => input.Group).OrderBy(group => group.Key);
        All = [.. groups.SelectMany(group => group.OrderBy(input => !input.IsMain).Take(MaxPerGroup))];
    }

    /// <summary>The inputs by group, with the main ones of each group first.</summary>
    public IReadOnlyList<WhatIfInput> All { get; }

    private bool CanPropose => _complete.VariesOnlyDecisions && !_isOpenGrid;

    /// <summary>Returns the campaign with new values. Empty values and names that are no inputs are ignored.</summary>
    /// <param name="values">The values by <see cref="WhatIfInput.Name"/>.</param>
    /// <exception cref="CampaignException">A value is invalid.</exception>
    public Campaign Apply(IReadOnlyDictionary<string, string> values)
    {
        bool IsChanged(WhatIfInput input) =>
            values.GetValueOrDefault(input.Name) is { Length: > 0 } value && value != input.Value;
        var changed = All.Where(IsChanged).ToList();
        if (changed.Count == 0)
        {
            return _campaign;
        }

        var changes = changed.ToDictionary(input => input.Name, input => values[input.Name]);
        var overrides = changed.SelectMany(input => input.GetOverrides(changes[input.Name])).ToList();
        var proposed = changed.Where(input => input.IsProposed).Select(input => $"{input.Name}={changes[input.Name]}");
        if (proposed.Any())
        {
            overrides.InsertRange(0, Propose(proposed));
        }

        if (changed.Exists(input => input.Group == InputGroup.Limits))
        {
            overrides.Add(FormatLimits(changes));
        }

        var changesAxis = changed.Exists(input => IsVaried(input.Name));
        if (changesAxis && _isOpenGrid)
        {
            overrides.AddRange(GetSettings(values).Select(setting => $"sweep.{setting.Key}=[{setting.Value}]"));
            overrides.Add("presets={}");
        }

        return (changesAxis ? _complete : _campaign.WithAllCells()).WithOverrides(overrides);
    }

    /// <summary>Returns the settings with which a what-if of the changed campaign has the shown values.</summary>
    public Dictionary<string, string> GetSettings(IReadOnlyDictionary<string, string> values)
    {
        string GetValue(WhatIfInput input) =>
            values.GetValueOrDefault(input.Name) is { Length: > 0 } value ? value : input.Value;
        return All.Where(input => _isOpenGrid && IsVaried(input.Name)).ToDictionary(input => input.Name, GetValue);
    }

    /// <summary>Returns the label of the input that an error of <see cref="Apply"/> concerns, or null.</summary>
    public string? FindLabel(Diagnostic error)
    {
        if (error.File.Split(' ', 2) is not ["--set", var setting])
        {
            return null;
        }

        bool Sets(WhatIfInput input) => setting.EndsWith($".{input.Name}", StringComparison.Ordinal)
            || input.GetOverrides(input.Value).Any(text => text.StartsWith($"{setting}=", StringComparison.Ordinal));
        return All.FirstOrDefault(Sets)?.Label;
    }

    private static string GetCondition(LimitSpec limit) =>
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

    private static InputGroup GetGroup(ComponentKind kind, ParameterInfo parameter) => kind switch
    {
        { IsAttack: true } => InputGroup.Stress,
        { Family: Family.Markets or Family.Venues } => InputGroup.Markets,
        _ => parameter.RiskTerm is null ? InputGroup.Other : InputGroup.Terms,
    };

    private bool IsVaried(string name) => _complete.Sweep.Axes.Any(axis => axis.Sets(name)
        || axis.Name == name
        || (axis.Target == AxisTarget.SlotParameter && name.EndsWith($".{axis.Field}", StringComparison.Ordinal)));

    private WhatIfInput FromAxis(Axis axis, double value)
    {
        var text = axis.FormatValue(value);
        var choices = axis.Setting is { } parameter ? GetChoices(parameter) : [];
        if (axis.Target == AxisTarget.Slot)
        {
            var none = choices.Where(choice => choice == Quantity.NoneText);
            choices = [.. (axis.LevelLabels ?? []).Union(axis.ExtraLabels.Values).Union(none)];
        }

        var highestSwept = axis.IsSwept ? axis.Bounds.High : 0;
        var input = new WhatIfInput(InputGroup.Terms, axis.Name, axis.Label, text)
        {
            Choices = choices.Count == 0 ? [] : [.. choices.Union([text])],
            Slider = axis is { Setting: { } setting } && axis.Unit != Axis.MultipleUnit
                ? InputSlider.ForParameter(text, value, setting, highestSwept)
                : null,
            IsProposed = CanPropose || _complete.Proposal is not null,
        };

        // A campaign that compares circumstances has no proposal, so the value replaces the levels.
        IEnumerable<string> Pin(string level) => axis.IsSwept
            ? [$"current.{axis.Name}={level}", $"sweep.{axis.Name}=[{level}]"]
            : [$"current.{axis.Name}={level}"];
        return input.IsProposed || _isOpenGrid ? input : input with { GetOverrides = Pin };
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
        var path = kind.IsAttack ? instance.OverrideName : ScenarioTree.InstancePrefix + instance.Name;
        foreach (var (rank, index) in ListParameters(kind, instance.Values, instance.WrittenParameters).Index())
        {
            var parameter = kind.Parameters[index];
            var group = GetGroup(kind, parameter);
            var input = FromParameter(instance.Name, path, parameter, instance.Values[index]) with
            {
                Group = group,
                IsMain = group switch
                {
                    InputGroup.Terms => _complete.Sweep.Axes.Count == 0,
                    InputGroup.Stress => rank == 0,
                    InputGroup.Markets => rank == 0 && kind.Family == Family.Venues,
                    _ => false,
                },
            };
            var isUncertain = _complete.StressCases.Axes.Any(axis => axis.Sets(input.Name));
            var isDecision = group == InputGroup.Terms && !isUncertain && CanPropose;
            yield return isDecision
                ? input with { IsProposed = true, GetOverrides = _ => [] }
                : input with { Conflicts = FindConflicts(instance, index) };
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
        var label = SettingLabels.Get(_complete, [owner], parameter.Name, parameter);
        return new WhatIfInput(InputGroup.Stress, $"{owner}.{parameter.Name}", label, text)
        {
            Choices = choices,
            Cases = _complete.NamedCases.All(named => named.Includes(owner))
                ? ""
                : string.Join(", ", _complete.NamedCases.Where(named => named.Includes(owner)).Select(c => c.Name)),
            Slider = InputSlider.ForParameter(text, value, parameter),
            GetOverrides = changed => [$"{path}.{parameter.Name}={changed}"],
        };
    }

    private WhatIfInput FromLimit(LimitSpec limit)
    {
        var condition = GetCondition(limit);
        var figure = MeasureLabels.Get(_complete, limit.Measure, limit.Statistic);
        var label = $"{char.ToUpperInvariant(figure[0])}{figure[1..]}\u00a0{limit.Symbol}";
        var bound = limit.Text[condition.Length..].Trim();
        return new WhatIfInput(InputGroup.Limits, condition, label, bound)
        {
            Slider = InputSlider.ForLimit(bound, limit.Limit),
        };
    }

    /// <summary>Returns the overrides that add settings to the proposal, and create it if there is none.</summary>
    private IEnumerable<string> Propose(IEnumerable<string> settings)
    {
        var named = _complete.ListNamedSettings();
        if (named.Keys.FirstOrDefault(Preset.IsProposalName) is { } name)
        {
            return settings.Select(setting => $"presets.{name}.{setting}");
        }

        string[] section = _complete.Sweep.Presets.Count == 0 ? ["presets={}"] : [];
        var all = named[""].Select(entry => $"{entry.Key}={entry.Value}").Concat(settings);
        return [.. section, "presets.proposal={}", .. all.Select(setting => $"presets.proposal.{setting}")];
    }

    private string FormatLimits(Dictionary<string, string> changes)
    {
        string Format(LimitSpec limit) =>
            changes.TryGetValue(GetCondition(limit), out var bound) ? $"{GetCondition(limit)} {bound}" : limit.Text;
        return $"limits=[{string.Join(", ", _complete.Limits.Select(Format).Select(YamlText.QuoteAlways))}]";
    }
}
