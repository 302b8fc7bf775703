namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The page that converts exports, which ends every message about a file in another layout.</summary>
internal static class ConversionGuide
{
    private const string Page = "docs/how-to/convert-an-export.md";

    /// <summary>Returns a message followed by the page's address.</summary>
    public static string AppendTo(string message) => $"{message.TrimEnd('.', ' ')}. To convert an export, see {Page}";
}
