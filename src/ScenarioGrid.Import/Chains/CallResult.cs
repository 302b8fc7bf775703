using System.Numerics;
using System.Text;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Chains;

/// <summary>The data that a call returned, as words of 32 bytes.</summary>
/// <remarks>
/// The data is untrusted, so every offset, length and range is checked before it is used. Reading by position also
/// accepts the longer structs of later versions of a contract. Every method throws an <see cref="ImportException"/>
/// that names the call if the call failed or the value does not fit.
/// </remarks>
/// <param name="call">The call.</param>
/// <param name="data">The returned bytes, which are empty if the call reverted.</param>
/// <param name="endpoint">The endpoint, whose key is removed from any text.</param>
internal sealed class CallResult(ContractCall call, byte[] data, RpcEndpoint endpoint)
{
    private const int WordBytes = 32;
    private const int AddressBits = 160;
    private const int MaxTextBytes = 1024;

    /// <summary>The sign that stands for the T in the symbols of USDT on several chains.</summary>
    private const char TetherSign = '\u20ae';

    /// <summary>Whether the call returned at least one word. A function that does not exist returns none.</summary>
    public bool Succeeded => data.Length >= WordBytes;

    /// <summary>The number of whole words.</summary>
    public int WordCount => data.Length / WordBytes;

    /// <summary>Checks the calls of a function that a contract may lack. One that fails alone does not mean 0.
    /// </summary>
    /// <param name="results">The results of the function for several items.</param>
    /// <param name="items">The name of the items, such as "reserves".</param>
    public static void RequireAllOrNone(IEnumerable<CallResult> results, string items)
    {
        var bySuccess = results.ToLookup(result => result.Succeeded);
        if (bySuccess.Count > 1)
        {
            throw bySuccess[false].First().Invalid($"nothing, although it answers for other {items}");
        }
    }

    /// <summary>Returns an unsigned integer of at most the given number of bits.</summary>
    public BigInteger GetUnsigned(int word = 0, int bits = 256)
    {
        var value = new BigInteger(GetWord(word), isUnsigned: true, isBigEndian: true);
        return value.GetBitLength() <= bits ? value : throw Invalid($"a number of more than {bits} bits");
    }

    /// <summary>Returns a signed integer of at most the given number of bits.</summary>
    public BigInteger GetSigned(int word = 0, int bits = 256)
    {
        var value = new BigInteger(GetWord(word), isBigEndian: true);
        return value.GetBitLength() < bits ? value : throw Invalid($"a number of more than {bits} bits");
    }

    /// <summary>Returns an integer that must lie in a range, which includes both ends.</summary>
    public long GetInteger(int word, long min, long max)
    {
        var value = GetSigned(word);
        return value >= min && value <= max ? (long)value : throw Invalid($"a number outside {min} to {max}");
    }

    public Address GetAddress(int word = 0) => new(GetUnsigned(word, AddressBits));

    /// <summary>Returns the array of addresses to which a word points.</summary>
    public Address[] GetAddresses(int word, int maxCount)
    {
        var start = GetTarget(word);
        var count = (int)GetInteger(start, 0, maxCount);
        return [.. Enumerable.Range(start + 1, count).Select(GetAddress)];
    }

    /// <summary>Returns a result that is one string or one bytes32, as a short line of printable ASCII.</summary>
    public string GetText()
    {
        var bytes = WordCount == 1 ? GetWord(0).TrimEnd((byte)0) : GetBytes(GetTarget(0), MaxTextBytes);
        return endpoint.CleanData(Encoding.UTF8.GetString(bytes).Replace(TetherSign, 'T'));
    }

    /// <summary>Returns the string whose length is in the given word, as a short line of printable ASCII.</summary>
    public string GetText(int word) => endpoint.CleanData(Encoding.UTF8.GetString(GetBytes(word, MaxTextBytes)));

    /// <summary>Returns the index of the word to which an offset points.</summary>
    /// <param name="word">The word that contains the offset.</param>
    /// <param name="origin">The word from which the offset is counted.</param>
    public int GetTarget(int word, int origin = 0)
    {
        var offset = (int)GetInteger(word, 0, data.Length);
        return offset % WordBytes == 0 ? origin + offset / WordBytes : throw Invalid("a misaligned offset");
    }

    /// <summary>Returns the bytes whose length is in the given word.</summary>
    public ReadOnlySpan<byte> GetBytes(int word, int maxLength)
    {
        var length = (int)GetInteger(word, 0, maxLength);
        var start = (word + 1) * WordBytes;
        return length <= data.Length - start ? data.AsSpan(start, length) : throw Invalid("too few bytes");
    }

    /// <summary>Returns the error for a result that a real contract of the expected kind does not give.</summary>
    public ImportException Invalid(string what) => new(ImportFailure.InvalidData,
        $"{call} returned {what}; the contract is not of a supported kind, or the node's data is wrong");

    private ReadOnlySpan<byte> GetWord(int word)
    {
        if (word >= WordCount)
        {
            throw Invalid(Succeeded ? "too few values" : "nothing, or reverted");
        }

        return data.AsSpan(word * WordBytes, WordBytes);
    }
}
