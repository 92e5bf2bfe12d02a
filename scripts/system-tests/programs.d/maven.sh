# A Maven build inside the mount: three modules of this repository, generated sources, javac with its plugins, jars; clean and again.
# deadline: 1200
# heavy: yes
# network: yes
mkdir tree
cp -r "$ROOT/pom.xml" "$ROOT/.mvn" tree/
for module in proto testing lib/native; do
  mkdir -p tree/$module
  cp -r "$ROOT/$module/pom.xml" "$ROOT/$module/src" tree/$module/
done
cd tree
# The code of the other protocols would keep javac busy for minutes.
rm -r proto/src/main/proto/dbfs
# Maven may have to download the clean plugin and the compiler plugins, which the build of the product does not use.
build() { mvn -q -B -f build.xml -Dmaven.test.skip=true -Djacoco.skip=true -Dspotless.check.skip=true "$@"; }
check_jars() {
  local module
  for module in proto lib/native; do unzip -tq "$module"/target/dbfs-*[0-9].jar; done
}
sed '/<module>/ { /proto\|testing\|native/! d }' pom.xml >build.xml
build package
check_jars
build clean
[[ ! -e lib/native/target && ! -e proto/target ]]
build package
check_jars
