using System.Text;
using System.Text.Encodings.Web;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>Encodes text for element content and quoted attributes.</summary>
/// <remarks>Control characters and bidirectional overrides can make one name look like another, even when they are
/// written as character references. They are replaced by U+FFFD.</remarks>
internal sealed class SafeHtmlEncoder : HtmlEncoder
{
    public override int MaxOutputCharactersPerInputCharacter => "&quot;".Length;

    public override bool WillEncode(int unicodeScalar) => FindReplacement(unicodeScalar) is not null;

    public override unsafe int FindFirstCharacterToEncode(char* text, int textLength)
    {
        var characters = new ReadOnlySpan<char>(text, textLength);
        for (var i = 0; i < characters.Length; i++)
        {
            if (WillEncode(characters[i]))
            {
                return i;
            }
        }

        return -1;
    }

    public override unsafe bool TryEncodeUnicodeScalar(
        int unicodeScalar, char* buffer, int bufferLength, out int numberOfCharactersWritten)
    {
        var encoded = FindReplacement(unicodeScalar) ?? new Rune(unicodeScalar).ToString();
        var fits = encoded.TryCopyTo(new Span<char>(buffer, bufferLength));
        numberOfCharactersWritten = fits ? encoded.Length : 0;
        return fits;
    }

    private static string? FindReplacement(int character) => character switch
    {
        '<' => "&lt;",
        '>' => "&gt;",
        '&' => "&amp;",
        '"' => "&quot;",
        '\'' => "&#39;",
        '\n' or '\t' => null,
        _ => IsControl(character) || IsBidirectionalControl(character) ? "\ufffd" : null,
    };

    private static bool IsControl(int character) => character is < ' ' or (>= '\u007f' and <= '\u009f');

    private static bool IsBidirectionalControl(int character) =>
        character is (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069');
}
