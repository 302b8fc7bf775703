namespace ScenarioGrid.Client.Remote;

/// <summary>The address of a cluster's HTTP API, for clients outside the trusted network.</summary>
/// <param name="Urls">The URLs of one or more silos. Any of them can serve a request.</param>
/// <param name="Name">A stable name to show instead of URLs whose ports change at every start, or null.</param>
public sealed record HttpAddress(IReadOnlyList<Uri> Urls, string? Name = null) : ClusterAddress
{
    public override string Text => Name ?? string.Join(',', Urls.Select(url => url.ToString().TrimEnd('/')));
}
