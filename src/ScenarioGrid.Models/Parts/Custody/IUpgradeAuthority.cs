namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>The parameters of a kind that can own contracts.</summary>
internal interface IUpgradeAuthority
{
    /// <summary>Returns the route of a hostile upgrade by an instance of the kind.</summary>
    AttackRoute GetUpgradeRoute(double takes, double rate);
}
