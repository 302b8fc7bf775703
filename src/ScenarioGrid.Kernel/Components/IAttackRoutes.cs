namespace ScenarioGrid.Kernel.Components;

/// <summary>The parameter record of a kind that secures funds, and knows the ways to take them.</summary>
public interface IAttackRoutes
{
    /// <summary>Returns the routes against an instance in one configuration, at its initial values.</summary>
    /// <param name="self">The instance that has these parameters.</param>
    IEnumerable<AttackRoute> GetRoutes(IWiredInstance self);
}
