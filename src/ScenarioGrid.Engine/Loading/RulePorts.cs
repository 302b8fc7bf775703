using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Formulas;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The ports of other instances that a rule can read and drive.</summary>
/// <param name="instances">The instances so far. They are all but the later rules.</param>
/// <param name="pending">The names of this rule and of the later ones.</param>
/// <param name="unbound">The names of the instances that have errors.</param>
/// <remarks>The exception for a port of an instance with errors has no message, since one has been reported.</remarks>
public sealed class RulePorts(
    IReadOnlyList<InstanceSpec> instances, IReadOnlyCollection<string> pending, IEnumerable<string> unbound)
{
    /// <summary>Returns true if a formula can name a port.</summary>
    public static bool CanRead(PortInfo port) =>
        IsSingleOutput(port) && FormulaUnit.Find(port.Unit) is not null && !IsCompletedAtEnd(port);

    /// <summary>Returns the output that a name in a formula denotes.</summary>
    internal RuleLink FindOutput(Syntax name, int register)
    {
        var (instance, portName) = Split(name.Text, name.Start);
        var outputs = instance.Kind.Ports.Where(IsSingleOutput);
        var latest = instance.Kind.Program?.Values.FirstOrDefault(value => value.Name == portName)?.Port ?? portName;
        var found = outputs.FirstOrDefault(port => port.Name == latest);
        var problem = found switch
        {
            null => $"{instance.Name} has no output {Diagnostic.Quote(portName)}"
                + $"{Suggestion.Text(portName, outputs.Select(port => port.Name))}; "
                + "'scenariogrid explain rule --all' lists what a rule can read",
            _ when FormulaUnit.Find(found.Unit) is null =>
                $"a rule cannot read {name.Text}, which is {found.Unit.Name}",
            _ when IsCompletedAtEnd(found) => $"{name.Text} is complete only at the end of a run; "
                + $"read {instance.Name}.{FindPeak(instance, found.Peak!.Port)}",
            _ => null,
        };
        return problem is null
            ? new RuleLink(instance.Name, found!, register)
            : throw new FormulaException(problem, name.Start);
    }

    /// <summary>Returns the input that a key under "drives" denotes.</summary>
    internal RuleLink FindInput(string key, int register)
    {
        var (instance, portName) = Split(key, offset: 0);
        var inputs = instance.Kind.Ports.Where(RuleProgram.CanDrive).ToList();
        if (inputs.Find(port => port.Name == portName) is { } found)
        {
            return new RuleLink(instance.Name, found, register);
        }

        var choices = inputs.Count == 0 ? "nothing" : $"only {string.Join(", ", inputs.Select(port => port.Name))}";
        throw new FormulaException(
            $"a rule cannot drive {Diagnostic.Quote(key)}; in {instance.Kind.NameWithArticle}, it can drive {choices}",
            offset: 0);
    }

    /// <summary>Returns the unit of an output. That of another rule's value may have no name.</summary>
    internal FormulaUnit? GetUnit(RuleLink link)
    {
        var source = instances.First(instance => instance.Name == link.Instance);
        return source.Kind.Program?.Values.FirstOrDefault(value => value.Port == link.Port.Name) is { } found
            ? new FormulaUnit(found.UsdPower, found.TimePower)
            : FormulaUnit.Find(link.Port.Unit);
    }

    private static bool IsSingleOutput(PortInfo port) => port is { Kind: LaneKind.Output, Rows: 1, IsList: false };

    /// <remarks>Such a loss includes the open accounts only in the last tick, in which no step need start.</remarks>
    private static bool IsCompletedAtEnd(PortInfo port) =>
        port is { IsCreditLoss: true, Peak.Port: var peak } && peak != port.Name;

    /// <summary>Returns the peak of a loss if it is a measure, and otherwise that of the whole bad debt.</summary>
    private static string FindPeak(InstanceSpec instance, string peak)
    {
        const string Whole = WellKnownNames.Ports.PeakBadDebt;
        var isEstimate = instance.Kind.FindPort(peak) is { Aggregation: Aggregation.None };
        return isEstimate && instance.Kind.FindPort(Whole) is not null ? Whole : peak;
    }

    private (InstanceSpec Instance, string Port) Split(string text, int offset)
    {
        var parts = text.Split('.', 2);
        if (parts.Length == 2 && instances.FirstOrDefault(instance => instance.Name == parts[0]) is { } found)
        {
            return (found, parts[1]);
        }

        var name = Diagnostic.Quote(parts[0]);
        var problem = parts switch
        {
            [_] => $"write {name} as instance.input, such as pool.sell",
            _ when pending.Contains(parts[0]) =>
                $"a rule reads only the rules above it, and its own values without a prefix; {name} is not above it",
            _ when unbound.Contains(parts[0]) => "",
            _ => $"there is no instance {name}{Suggestion.Text(parts[0], instances.Select(other => other.Name))}"
                + (parts[0].Contains('-') ? "; to subtract, put spaces around the minus sign" : ""),
        };
        throw new FormulaException(problem, offset);
    }
}
