using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The facts that state what a kind, a parameter or a port declares about risk.</summary>
internal static class RiskFacts
{
    public static IEnumerable<Fact> List(ComponentKind kind)
    {
        if (kind.DefiningMechanism is { } mechanism)
        {
            var parameters = string.Join(", ", mechanism.Parameters);
            yield return Fact.FromText("defining mechanism", $"{mechanism.Description} ({parameters})");
        }
    }

    public static IEnumerable<Fact> List(ComponentKind kind, ParameterInfo parameter)
    {
        if (kind.DefiningMechanism is { } mechanism && mechanism.Parameters.Contains(parameter.Name))
        {
            yield return Fact.FromText("defining mechanism", $"{mechanism.Description}; the default can lower a loss");
        }

        if (parameter.RiskTerm is { } term)
        {
            yield return Fact.FromText("risk", Describe(term));
        }

        if (kind.Shock is null && parameter.LossDelay is { } delay)
        {
            var condition = delay.FollowsAttack ? " after an attack or a fault" : "";
            yield return Fact.FromText("horizon", $"can postpone losses{condition}, so the check waits for them");
        }
    }

    public static IEnumerable<Fact> List(PortInfo port)
    {
        if (port.Peak is { } peak)
        {
            var worst = peak.Port == port.Name ? "its worst value at any time" : peak.Port;
            yield return Fact.FromText("peak", $"a limit must also hold for {worst}");
        }

        if (port.PaidFrom is { } buffer)
        {
            var remainders = string.Join(", ", buffer.Remainders);
            yield return Fact.FromText("buffer", $"once {buffer.Balance} is 0, further losses show in {remainders}");
        }
    }

    private static string Describe(RiskTerm term)
    {
        var direction = term.Looser switch
        {
            Looser.Higher => "a higher value is looser",
            Looser.Lower => "a lower value is looser",
            Looser.Neutral => "a change is neutral",
            _ => "no change counts as tighter",
        };
        var bound = term.IsBound ? "; it has no effect until it is reached" : "";
        var usage = term.UsedIf is null ? "" : $"; users take it up if {term.UsedIf} is true";
        return direction + bound + usage;
    }
}
