using System.Reflection;
using System.Text.Json;
using ScenarioGrid.Kernel.Units;
using ParameterInfo = ScenarioGrid.Kernel.Components.ParameterInfo;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that every duration, bound, final loss and buffer has a valid declaration.</summary>
internal sealed class RisksAreDeclared : ComponentProperty
{
    private static readonly string[] WordsOfBounds =
        ["cap", "capacity", "ceiling", "limit", "max", "maximum", "min", "minimum", "threshold"];

    public override string Name => "risks are declared";

    public override int Scenarios => 1;

    public override string? Check(TestSubject subject, int seed)
    {
        ComponentKind?[] forms = [subject.Kind, subject.Kind.WithPlaceholderBook()];
        var problems = forms.OfType<ComponentKind>().SelectMany(FindProblems).Distinct().ToList();
        return problems.Count == 0 ? null : string.Join('\n', problems.Select(problem => $"  {problem}"));
    }

    private static IEnumerable<string> FindProblems(ComponentKind kind)
    {
        var parameters = kind.Parameters.Where(parameter => !parameter.IsNumericalSetting).ToList();
        string?[] problems =
        [
            .. parameters.Select(CheckDuration),
            .. parameters.Select(parameter => CheckDirection(kind, parameter)),
            .. kind.Ports.Select(port => CheckPeak(kind, port)),
            .. kind.Ports.Select(port => CheckBuffer(kind, port)),
        ];
        return problems.OfType<string>();
    }

    private static string? CheckDuration(ParameterInfo parameter)
    {
        var delays = parameter.Property.IsDefined(typeof(DelaysLossesAttribute));
        if (delays && parameter.Unit != Second.Info && parameter.Unit != PerYear.Info)
        {
            return $"{parameter.Name} is neither a time nor an annual rate; return its delay from GetResponseTime, "
                + "and mark it with [DelaysNoLosses]";
        }

        var isDuration = parameter.Unit == Second.Info || parameter.Unit == Block.Info;
        return isDuration && delays == parameter.Property.IsDefined(typeof(DelaysNoLossesAttribute))
            ? $"{parameter.Name} is a duration; mark it with either [DelaysLosses] or [DelaysNoLosses]"
            : null;
    }

    private static string? CheckDirection(ComponentKind kind, ParameterInfo parameter)
    {
        var declaredSwitch = parameter.Property.GetCustomAttribute<RiskTermAttribute>()?.UsedIf;
        return parameter.RiskTerm switch
        {
            null when ResemblesBound(kind, parameter) =>
                $"{parameter.Name} resembles a bound; state its direction, or Looser.Neither, with [RiskTerm]",
            { IsBound: true, Looser: Looser.Neither or Looser.Neutral } when parameter.Choices is null =>
                $"{parameter.Name} has IsBound without a direction; state the direction or remove IsBound",
            { UsedIf: null } when declaredSwitch is not null && !IsAddedWithData(kind, declaredSwitch) =>
                $"{parameter.Name} is used if '{declaredSwitch}', which is not a switch of the kind; correct UsedIf",
            _ => null,
        };
    }

    /// <summary>Returns true if a nested type of a kind describes a switch that only its input data adds.</summary>
    private static bool IsAddedWithData(ComponentKind kind, string property) => kind.DataInputs.Count > 0
        && Array.Exists(
            kind.Type.GetNestedTypes(BindingFlags.NonPublic),
            type => type.GetProperty(property)?.PropertyType == typeof(bool));

    /// <summary>Returns true for a protocol's quantity that can be none, or that is named like a bound.</summary>
    private static bool ResemblesBound(ComponentKind kind, ParameterInfo parameter)
    {
        var isOfProtocol = !kind.IsAttack && kind.Family != Family.Markets;
        var isOwnQuantity = parameter is { Unit: not null, DefaultSource: null };
        var words = JsonNamingPolicy.KebabCaseLower.ConvertName(parameter.Property.Name).Split('-');
        return isOfProtocol && isOwnQuantity && (parameter.AllowsNone || words.Intersect(WordsOfBounds).Any());
    }

    private static string? CheckPeak(ComponentKind kind, PortInfo port)
    {
        var declared = port.Property.GetCustomAttribute<PeakAttribute>();
        if (declared is null)
        {
            return port.Peak is null ? null : $"{port.Name} is a final loss; mark it with [Peak] or [Cumulative]";
        }

        if (port.IsCumulative)
        {
            return $"{port.Name} has both [Peak] and [Cumulative]; keep one";
        }

        var peak = port.Peak is { Port: var name } ? kind.FindPort(name) : null;
        return peak is { Kind: LaneKind.Output or LaneKind.Push } && peak.Unit == port.Unit
            ? null
            : $"{port.Name} has the peak '{declared.Port}'; name an output with the same unit";
    }

    private static string? CheckBuffer(ComponentKind kind, PortInfo port)
    {
        if (port.PaidFrom is not { } buffer)
        {
            // The reserve of a venue is its depth, which pays no losses.
            var isBuffer = port.IsReserve && port.Unit == Usd.Info && kind.Family != Family.Venues;
            return isBuffer ? $"{port.Name} is a buffer; mark it and its payments with [PaidFrom]" : null;
        }

        PortInfo? FindMeasure(string name) =>
            kind.FindPort(name) is { Aggregation: not Aggregation.None } measure ? measure : null;
        bool StopsWithBuffer(string name) => FindMeasure(name)?.PaidFrom?.Balance == buffer.Balance;

        if (!StopsWithBuffer(buffer.Balance))
        {
            return $"{port.Name} is paid from '{buffer.Balance}'; name a measure that has the same [PaidFrom]";
        }

        var remainders = buffer.Remainders.Select(FindMeasure).OfType<PortInfo>().ToList();
        if (remainders.Count == 0)
        {
            return $"{port.Name} has no remainder; in [PaidFrom], name the measure of what the buffer cannot pay";
        }

        var covers = remainders.SelectMany(r => r.Property.GetCustomAttribute<BorneByAttribute>()?.CoveredBy ?? []);
        return covers.Contains(port.Name)
            ? $"{port.Name} stops changing when its buffer is empty; remove it from [BorneBy] of the remainder"
            : null;
    }
}
