using System.Collections.Concurrent;
using System.Numerics;
using System.Text;
using Nethereum.ABI;
using Nethereum.Util;

namespace ScenarioGrid.Import.Chains;

/// <summary>A call of a view function whose arguments all have a fixed size.</summary>
/// <param name="target">The contract.</param>
/// <param name="signature">The function's canonical signature, such as <c>balanceOf(address)</c>.</param>
/// <param name="arguments">One number or address per 32-byte word. A struct is given field by field.</param>
internal sealed class ContractCall(Address target, string signature, params BigInteger[] arguments)
{
    private static readonly IntType Signed = new("int256");
    private static readonly IntType Unsigned = new("uint256");
    private static readonly ConcurrentDictionary<string, byte[]> Selectors = new();

    public Address Target => target;

    /// <summary>The selector and the encoded arguments.</summary>
    public byte[] Data { get; } =
        [.. Selectors.GetOrAdd(signature, ComputeSelector), .. arguments.SelectMany(Encode)];

    public override string ToString() => $"{signature} on {target}";

    private static byte[] ComputeSelector(string signature) =>
        Sha3Keccack.Current.CalculateHash(Encoding.ASCII.GetBytes(signature))[..4];

    private static byte[] Encode(BigInteger argument) => (argument.Sign < 0 ? Signed : Unsigned).Encode(argument);
}
