using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>One parameter of one instance, attack or shock, with the origin of its value.</summary>
/// <param name="Owner">The name of the instance, attack or shock.</param>
/// <param name="Kind">The kind of the owner.</param>
/// <param name="Parameter">The parameter.</param>
/// <param name="Value">The value in the scenario, in base units. A sweep or preset may replace it.</param>
/// <param name="Origin">The origin of the value.</param>
/// <param name="Source">A short name of the source of a sourced default, and otherwise null.</param>
public sealed record CampaignInput(
    string Owner, ComponentKind Kind, ParameterInfo Parameter, double Value, InputOrigin Origin, string? Source = null)
{
    /// <summary>The name that campaign files and <c>--set</c> use, such as "vaults.debt".</summary>
    public string Key => $"{Owner}.{Parameter.Name}";
}
