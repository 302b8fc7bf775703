namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>A period in which ticks must be short. All times are in seconds.</summary>
/// <param name="Start">The start of the period.</param>
/// <param name="End">The end of the period.</param>
/// <param name="LongestTick">The longest acceptable tick. 0 asks for the shortest tick that is available.</param>
internal readonly record struct TickWindow(double Start, double End, double LongestTick);
