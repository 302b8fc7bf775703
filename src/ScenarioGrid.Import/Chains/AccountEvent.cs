using System.Numerics;
using Nethereum.Util;

namespace ScenarioGrid.Import.Chains;

/// <summary>An event that names an account in one of its indexed fields.</summary>
/// <param name="Contract">The contract that emits the event.</param>
/// <param name="Signature">The event's canonical signature.</param>
/// <param name="AccountTopic">The position of the account among the indexed fields, from 1 to 3.</param>
internal sealed record AccountEvent(Address Contract, string Signature, int AccountTopic)
{
    /// <summary>The required value of the first indexed field, or null for any value.</summary>
    public BigInteger? FirstTopic { get; init; }

    /// <summary>Returns the topics of the filter.</summary>
    public string[] GetTopics()
    {
        var eventTopic = "0x" + Sha3Keccack.Current.CalculateHash(Signature);
        return FirstTopic is { } first ? [eventTopic, Hex.FormatNumber(first, Hex.WordDigits)] : [eventTopic];
    }
}
