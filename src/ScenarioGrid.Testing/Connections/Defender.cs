namespace ScenarioGrid.Testing.Connections;

/// <summary>A defender that runs on the instance in a slot of the kind that it defends.</summary>
/// <param name="Slot">The slot.</param>
/// <param name="Removal">The setting that removes the defender.</param>
/// <param name="Loss">The loss that it prevents.</param>
/// <param name="Threats">The settings that add a threat, if a fall of the price is none.</param>
internal sealed record Defender(string Slot, string Removal, string Loss, string[] Threats);
