namespace ScenarioGrid.Reporting.Charts;

/// <summary>The viridis colour scale, which is perceptually uniform and readable with colour blindness.</summary>
/// <remarks>
/// The ten colours are evenly spaced samples of the table by S. van der Walt and N. Smith (matplotlib, CC0).
/// </remarks>
internal static class Viridis
{
    public static IReadOnlyList<string> Stops { get; } =
        ["#440154", "#482878", "#3e4989", "#31688e", "#26828e", "#1f9e89", "#35b779", "#6ece58", "#b5de2b", "#fde725"];

    /// <summary>Returns a text colour that contrasts with the scale, whose lower half is dark.</summary>
    /// <param name="position">The position on the scale, from 0 to 1.</param>
    public static string TextOn(double position) => position < 0.55 ? "#ffffff" : "#111111";
}
