namespace ScenarioGrid.Models.Parts.Routes;

/// <summary>The declarations by which the gate relates an attack route to the campaign's attacks and guards.</summary>
internal static class RouteDeclarations
{
    /// <summary>Returns a route that some attacks stage.</summary>
    public static AttackRoute WithAttacks(this AttackRoute route, IEnumerable<IWiredInstance> attacks) =>
        route with { StagedBy = [.. attacks.Select(attack => attack.Name)] };

    /// <summary>Returns true if a guard can pause or freeze an instance.</summary>
    public static bool CanBePaused(IWiredInstance instance)
    {
        var guards = instance.ListSystem().Where(other => other.Kind.Stage == Stage.Defence);
        return guards.Any(guard => guard.GetTargets("targets").Concat(guard.GetTargets("freezes")).Contains(instance));
    }
}
