using System.IO.Enumeration;

namespace ScenarioGrid.Testing.Connections;

/// <summary>Connections that may violate a relation, with the reason why no pass can be wrong because of it.</summary>
/// <param name="Relation">The relation.</param>
/// <param name="Slots">The slots, as in "push-feed.market", separated by spaces. An asterisk matches any text.</param>
/// <param name="Providers">The kinds in those slots, in the same form.</param>
/// <param name="Reason">The reason.</param>
public sealed record Exemption(ConnectionRelation Relation, string Slots, string Providers, string Reason)
{
    /// <summary>Returns true if the exemption applies to a relation on a connection.</summary>
    public bool Covers(Connection connection, ConnectionRelation relation)
    {
        ArgumentNullException.ThrowIfNull(connection);
        return relation == Relation && Matches(Slots, $"{connection.Consumer.Name}.{connection.Slot.Name}")
            && Matches(Providers, connection.Provider.Name);
    }

    private static bool Matches(string patterns, string name) =>
        patterns.Split(' ').Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name));
}
