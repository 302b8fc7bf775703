using System.Numerics;
using Nethereum.Util;

namespace ScenarioGrid.Import.Chains;

/// <summary>The 20-byte address of an account or a contract.</summary>
public readonly record struct Address : IComparable<Address>
{
    /// <summary>The format of an address, for error messages.</summary>
    public const string Format = "0x and 40 hexadecimal digits, either all in lower case or with a valid checksum";

    private const int Digits = 40;

    private readonly BigInteger _value;

    internal Address(BigInteger value) => _value = value;

    public bool IsZero => _value.IsZero;

    /// <summary>Converts an address to the number that a contract takes as an argument.</summary>
    public static implicit operator BigInteger(Address address) => address._value;

    public static bool operator <(Address left, Address right) => left._value < right._value;

    public static bool operator >(Address left, Address right) => left._value > right._value;

    public static bool operator <=(Address left, Address right) => left._value <= right._value;

    public static bool operator >=(Address left, Address right) => left._value >= right._value;

    /// <summary>Parses an address. If its letters have mixed case, they must be a valid EIP-55 checksum.</summary>
    public static bool TryParse(string text, out Address address)
    {
        ArgumentNullException.ThrowIfNull(text);
        address = default;
        if (Hex.ParseNumber(text, Digits) is not { } value)
        {
            return false;
        }

        address = new Address(value);
        var hasMixedCase = text.Any(char.IsAsciiLetterUpper) && text.Skip(2).Any(char.IsAsciiLetterLower);
        return !hasMixedCase || AddressUtil.Current.IsChecksumAddress(text);
    }

    /// <summary>Parses an address that is known to be valid.</summary>
    /// <exception cref="FormatException">The text is not an address.</exception>
    public static Address Parse(string text) =>
        TryParse(text, out var address) ? address : throw new FormatException($"an address is {Format}");

    /// <inheritdoc/>
    public int CompareTo(Address other) => _value.CompareTo(other._value);

    /// <summary>Returns the address in lower case.</summary>
    public override string ToString() => Hex.FormatNumber(_value, Digits);
}
