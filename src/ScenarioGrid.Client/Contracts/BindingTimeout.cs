using System.Globalization;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The timeout of a request that binds a campaign. Thousands of instances exceed that of other requests.
/// </summary>
public static class BindingTimeout
{
    /// <summary>The timeout in the format of Orleans' attributes.</summary>
    public const string Text = "00:02:00";

    /// <summary>The message for a request that has exceeded it.</summary>
    public const string Detail = "the request timed out before its input was loaded; try again when the silo is less "
        + "busy, or make the campaign smaller";

    /// <summary>The timeout.</summary>
    public static TimeSpan Value { get; } = TimeSpan.Parse(Text, CultureInfo.InvariantCulture);
}
