namespace ScenarioGrid.Kernel.Components;

/// <summary>The source of an input or the destination of a push.</summary>
/// <param name="Slots">
/// Chain of slots to follow. The first slot belongs to the component itself. A later one may list alternatives, as in
/// "venue|venues". Of a list slot after the first, the route follows the first instance. If a router omits its
/// market, the route follows that of its first venue.
/// </param>
/// <param name="Port">Name of the port on the instance at the end of the chain.</param>
public sealed record Route(IReadOnlyList<string> Slots, string Port)
{
    /// <summary>
    /// True if the instances in the slot need not have the port. An instance without it is treated as if the slot were
    /// not set.
    /// </summary>
    public bool IsOptional { get; init; }

    /// <summary>Parses "slot.port" or "slot/slot.port". A trailing question mark makes the port optional.</summary>
    /// <exception cref="FormatException">The text has neither form.</exception>
    public static Route Parse(string text)
    {
        var dot = text.LastIndexOf('.');
        return dot > 0 && dot < text.Length - 1
            ? new Route(text[..dot].Split('/'), text[(dot + 1)..].TrimEnd('?')) { IsOptional = text[^1] == '?' }
            : throw new FormatException($"'{text}' is not a valid route; write slot.port or slot/slot.port");
    }

    public override string ToString() => $"{string.Join('/', Slots)}.{Port}";
}
