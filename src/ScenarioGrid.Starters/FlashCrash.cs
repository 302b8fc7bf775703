namespace ScenarioGrid.Starters;

/// <summary>The stress case in which long-tail tokens lose 40 % in 15 minutes (assumed).</summary>
/// <remarks>Liquidators keep up with a crash over hours, but such tokens have often lost that much in one.</remarks>
internal static class FlashCrash
{
    /// <summary>The comment above such cases.</summary>
    public const string Comment = "# ASSUMED: a flash crash of the long-tail tokens.";

    public const string Size = "-40 %";

    public const string Duration = "15m";

    /// <summary>Returns the settings that turn price jumps into a flash crash.</summary>
    /// <param name="shocks">The names of the price jumps.</param>
    public static IEnumerable<string> ListSettings(IReadOnlyList<string> shocks) =>
        [.. shocks.Select(shock => $"{shock}.fall: {Duration}"), .. shocks.Select(shock => $"{shock}.size: {Size}")];

    /// <summary>Returns the entry under <c>labels</c> by which reports call the case a flash crash.</summary>
    public static string FormatLabel(string shock, string token) =>
        $"{shock}.fall: {StarterYaml.Label(token, "flash crash in")}";
}
