namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The selections in the URL of the page of an instance.</summary>
/// <param name="From">The version to compare with, or null for the one before <paramref name="To"/>.</param>
/// <param name="To">The version to show, or null for the latest.</param>
/// <param name="Before">The version below which the list starts, or null to start with the latest.</param>
public sealed record SnapshotChoice(int? From, int? To, int? Before)
{
    /// <summary>The size of the sale that a router splits, as the user typed it, or null.</summary>
    public string? Sale { get; init; }

    /// <summary>Returns the URL of the page with these selections.</summary>
    public string CreateUrl(string instanceUrl)
    {
        (string Name, int? Value)[] parameters = [("from", From), ("to", To), ("before", Before)];
        var query = parameters.Where(parameter => parameter.Value is not null)
            .Select(parameter => $"{parameter.Name}={parameter.Value}");
        return $"{instanceUrl}?{string.Join('&', query)}".TrimEnd('?');
    }
}
