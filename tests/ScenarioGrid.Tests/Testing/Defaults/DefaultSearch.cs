using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Defaults;

/// <summary>The search for defaults that lower a loss, which turns off one parameter at a time.</summary>
/// <remarks>A parameter that the system states is first reset to its default. All runs have the same paths.</remarks>
internal sealed class DefaultSearch
{
    private const double RelativeTolerance = 0.05;

    private const double NegligibleDollars = 10_000;

    private static readonly string[] OffChoices = ["none", "off", "never", "passive", "ignore", "hold"];

    private readonly Campaign _system;
    private readonly List<Loss> _losses;
    private readonly double[] _statedLosses;

    public DefaultSearch(Campaign system)
    {
        _system = system with { Paths = 8, Limits = [], Statistics = ["mean"], StressCases = StressCaseSet.None };
        var limited = system.Limits.Select(
            limit => new Loss(limit.Measure, limit.AdverseSign, RelativeTolerance * Math.Abs(limit.Limit)));
        var declared = system.Measures.Index()
            .Where(measure => measure.Item.Port.IsLoss && measure.Item.Port.Unit == Usd.Info)
            .Select(measure => new Loss(measure.Index, 1, NegligibleDollars));
        _losses = [.. limited.Concat(declared).DistinctBy(loss => loss.Measure)];
        _statedLosses = Simulate(_system);
    }

    /// <summary>Describes a loss that rises if a parameter is turned off, or returns null if none does.</summary>
    public string? FindProtection(InstanceSpec instance, ParameterInfo parameter)
    {
        foreach (var off in GetOffValues(parameter))
        {
            if (SimulateWith(instance, parameter, parameter.Default) is not { } before
                || SimulateWith(instance, parameter, off) is not { } after)
            {
                continue;
            }

            if (_losses.Find(loss => loss.Rises(before[loss.Measure], after[loss.Measure])) is { Measure: var index })
            {
                return $"{instance.Kind.Name}.{parameter.Name} = {off} moves {_system.Measures[index].Name} "
                    + $"from {before[index]:G4} to {after[index]:G4}.";
            }
        }

        return null;
    }

    /// <summary>Returns the values that turn a parameter off, apart from its default.</summary>
    private static IEnumerable<double> GetOffValues(ParameterInfo parameter)
    {
        var isProbability = parameter.Name.EndsWith("Probability", StringComparison.Ordinal);
        IEnumerable<double> values = parameter switch
        {
            { IsNumericalSetting: true } or { ExclusionReason: not null } or { DefaultSource: not null } => [],
            { IsDefaultFromData: true } => [],
            { Choices: { } choices } =>
                choices.Index().Where(choice => OffChoices.Contains(choice.Item)).Select(off => (double)off.Index),
            { AllowsNone: true } => [Quantity.None],
            { RiskTerm: { IsBound: true, Looser: Looser.Higher } } => [parameter.High],
            { Low: 0, High: 1 } when isProbability => [0, 1],
            { Low: 0 } => [0],
            _ => [],
        };
        return values.Where(value => value != parameter.Default);
    }

    private static double[] Simulate(Campaign campaign)
    {
        var result = CellRunner.Run(new ScenarioPlan(campaign, blockPaths: campaign.Paths))[0];
        Assert.True(result.Error is null, result.Error);
        return [.. result.Estimates.Select(estimate => estimate.Value)];
    }

    /// <summary>Returns the mean of each measure with one value changed, or null if the kind rejects it.</summary>
    private double[]? SimulateWith(InstanceSpec instance, ParameterInfo parameter, double value)
    {
        double[] values = [.. instance.Values];
        values[instance.Kind.IndexOf(parameter.Name)] = value;
        if (values.SequenceEqual(instance.Values))
        {
            return _statedLosses;
        }

        var changed = instance with { Values = values };
        var instances = _system.Instances.Select(other => other.Name == instance.Name ? changed : other);
        return instance.Kind.Check(values).Any() ? null : Simulate(_system with { Instances = [.. instances] });
    }

    private sealed record Loss(int Measure, int AdverseSign, double Negligible)
    {
        public bool Rises(double before, double after) =>
            AdverseSign * (after - before) > Math.Max(Negligible, RelativeTolerance * Math.Abs(before));
    }
}
