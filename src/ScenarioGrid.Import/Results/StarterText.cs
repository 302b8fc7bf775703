namespace ScenarioGrid.Import.Results;

/// <summary>Text that starter campaigns share.</summary>
internal static class StarterText
{
    /// <summary>The first lines of a campaign that takes everything that was read from the included file.</summary>
    public const string Header = $"""
        # yaml-language-server: $schema=./scenariogrid.schema.json
        # The values from the chain are in {ImportFiles.Instances}. Every other value is ASSUMED, including the limits.
        version: 1
        draft: true  # Delete this line when you have reviewed those values.
        """;
}
